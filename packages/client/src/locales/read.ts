import type { Language, Messages } from './translate.ts'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { hashContent, readCache, writeCache } from '#base/cache'
import { resolveProjectPath } from '#base/paths'
import { parseYamlMapping } from '#base/yaml'
import content from '#extension/content'

/** Later folders override earlier ones. Earlier releases told users to add their files to `locales` or `src/locales`. */
export const LOCALE_FOLDERS: readonly string[] = [
  'locales',
  'packages/client/src/locales',
  'src/locales',
  ...(content.locales ? [content.locales] : []),
]

/** A catalogue is named after its language tag, such as `de.yaml` or `pt-BR.yaml`. */
const CATALOG_NAME = /^[a-z]{2,3}(?:-[A-Za-z\d]{2,4})*\.yaml$/

/** Lists the absolute paths of all catalogue files. */
export function listCatalogFiles(): string[] {
  return LOCALE_FOLDERS.map(folder => resolveProjectPath(folder))
    .filter(existsSync)
    .flatMap(folder =>
      readdirSync(folder)
        .filter(name => CATALOG_NAME.test(name))
        .sort()
        .map(name => join(folder, name)),
    )
}

/** Lists every language that has a catalogue file, English first. */
export function listLanguages(): Language[] {
  return [
    ...new Set([
      'en',
      ...listCatalogFiles()
        .map(file => basename(file, '.yaml'))
        .sort(),
    ]),
  ]
}

/** Reads the UI text and scene captions of a language. A missing key falls back to the base language, then English. */
export function readMessages(language: Language): Messages {
  const english = readMerged('en.yaml')
  return language === 'en' ? english : merge(english, readTranslatedMessages(language))
}

/** Like `readMessages`, without the fallback to English. */
export function readTranslatedMessages(language: Language): Messages {
  const names = new Set([language.split('-')[0], language])
  return [...names].map(name => readMerged(`${name}.yaml`)).reduce(merge)
}

/** Reads the messages under a dotted namespace, by their dotted keys within it. */
export function readNamespace(namespace: string, language: Language): Record<string, string> {
  let messages: Messages | string | undefined = readMessages(language)
  for (const name of namespace.split('.')) messages = typeof messages === 'object' ? messages[name] : undefined
  return typeof messages === 'object' ? flattenMessages(messages) : {}
}

export function flattenMessages(messages: Messages, prefix = ''): Record<string, string> {
  return Object.fromEntries(
    Object.entries(messages).flatMap(([name, value]) =>
      typeof value === 'object'
        ? Object.entries(flattenMessages(value, `${prefix}${name}.`))
        : [[prefix + name, String(value)]],
    ),
  )
}

/** Reads the presenter's cues, by scene and caption name. */
export function readPresenter(language: Language): Record<string, Record<string, string>> {
  const cues = readMerged('presenter.yaml')
  return (cues[language] ?? cues.en ?? {}) as Record<string, Record<string, string>>
}

function readMerged(name: string): Messages {
  return LOCALE_FOLDERS.map(folder => resolveProjectPath(`${folder}/${name}`))
    .filter(existsSync)
    .map(readYaml)
    .reduce(merge, {})
}

function merge(base: Messages, overrides: Messages): Messages {
  const merged = { ...base }
  for (const [key, value] of Object.entries(overrides)) {
    // A key without a value has not been translated yet.
    if (value === null) continue
    const previous = merged[key]
    merged[key] = typeof value === 'object' && typeof previous === 'object' ? merge(previous, value) : value
  }
  return merged
}

/** Every scene reads the messages again, so a file is parsed only when its text changed. */
const parsedFiles = new Map<string, { text: string; messages: Messages }>()

/** Parsing all catalogues takes a fifth of a second in each process, so the result is also cached on disk. */
function parseCatalog(path: string, text: string): Messages {
  const [key, state] = [`locales/${hashContent(path)}.json`, hashContent(text)]
  const cached = readCache<Messages>(key, state)
  if (cached) return cached
  const messages = parseYamlMapping<Messages>(path, text)
  writeCache(key, state, messages)
  return messages
}

function readYaml(path: string): Messages {
  const text = readFileSync(path, 'utf8')
  const cached = parsedFiles.get(path)
  if (cached?.text === text) return cached.messages
  const messages = parseCatalog(path, text)
  parsedFiles.set(path, { text, messages })
  return messages
}
