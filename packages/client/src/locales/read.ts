import type { Language, Messages } from './translate.ts'
import { existsSync, readdirSync } from 'node:fs'
import { basename, join } from 'node:path'
import { hashContent, readCache, writeCache } from '#base/cache'
import { resolveProjectPath } from '#base/paths'
import { readUtf8File } from '#base/text'
import { parseYamlMapping } from '#base/yaml'
import content from '#extension/content'

/** Later folders override earlier ones. */
export const LOCALE_FOLDERS: readonly string[] = [
  'packages/client/src/locales',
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

/** Every label reads the messages again, so they are merged only when a file changed. */
const mergedMessages = new Map<Language, { files: Messages[]; messages: Messages }>()

/** Reads the UI text and scene captions of a language. A missing key falls back to the base language, then English. */
export function readMessages(language: Language): Messages {
  const fallbacks = new Set(['en', language.split('-')[0], language])
  const files = [...fallbacks].flatMap(name => readFiles(`${name}.yaml`))

  const cached = mergedMessages.get(language)
  if (cached?.files.length === files.length && files.every((file, index) => file === cached.files[index]))
    return cached.messages

  const messages = files.reduce(mergeMessages, {})
  mergedMessages.set(language, { files, messages })
  return messages
}

/** Reads the messages under a dotted namespace, by their dotted keys within it. */
export function readNamespace(namespace: string, language: Language): Record<string, string> {
  let messages: Messages | string | undefined = readMessages(language)
  for (const name of namespace.split('.')) messages = typeof messages === 'object' ? messages[name] : undefined
  return typeof messages === 'object' ? flattenMessages(messages) : {}
}

/** Returns the messages by their dotted keys. */
export function flattenMessages(messages: Messages): Record<string, string> {
  return Object.fromEntries(listMessages(messages))
}

function listMessages(messages: Messages, prefix = ''): [key: string, message: string][] {
  return Object.entries(messages).flatMap(([name, value]): [string, string][] =>
    typeof value === 'object' ? listMessages(value ?? {}, `${prefix}${name}.`) : [[prefix + name, String(value)]],
  )
}

/** Reads the presenter's cues, by scene and caption name. */
export function readPresenter(language: Language): Record<string, Record<string, string>> {
  const cues = readFiles('presenter.yaml').reduce(mergeMessages, {})
  return (cues[language] ?? cues.en ?? {}) as Record<string, Record<string, string>>
}

/** Reads the file of this name in each folder that has one. */
function readFiles(name: string): Messages[] {
  return LOCALE_FOLDERS.map(folder => resolveProjectPath(`${folder}/${name}`))
    .filter(existsSync)
    .map(readYaml)
}

/** Keeps every key of `base`, so a message never replaces a group, nor a group a message. */
export function mergeMessages(base: Messages, overrides: Messages): Messages {
  const merged = { ...base }

  for (const [key, value] of Object.entries(overrides)) {
    // A key without a value has not been translated yet.
    if (value === null) continue

    const previous = merged[key] ?? undefined
    if (previous === undefined) merged[key] = value
    else if (typeof previous === 'object' && typeof value === 'object') merged[key] = mergeMessages(previous, value)
    else if (typeof previous !== 'object' && typeof value !== 'object') merged[key] = value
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
  const text = readUtf8File(path)
  const cached = parsedFiles.get(path)
  if (cached?.text === text) return cached.messages
  const messages = parseCatalog(path, text)
  parsedFiles.set(path, { text, messages })
  return messages
}
