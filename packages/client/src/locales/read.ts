import type { RetiredPlaceholders } from './apply-defaults.ts'
import type { Language, Messages } from './translate.ts'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { hashContent, readCache, writeCache } from '#base/cache'
import { resolveProjectPath } from '#base/paths'
import { parseYamlMapping } from '#base/yaml'
import content from '#extension/content'
import { applyDefaults } from './apply-defaults.ts'

const DEFAULT_FOLDERS = content.defaultLocales ? [content.defaultLocales] : []
export const RETIRED_FILE = 'retired-placeholders.yaml'
export const RETIRED_MESSAGES_FILE = 'retired-messages.yaml'
export const DEFAULT_CUES_FILE = 'default-cues.yaml'
const UI_FOLDER = 'packages/client/src/locales'

/** Later folders override earlier ones. Earlier releases told users to add their files to `locales` or `src/locales`. */
export const LOCALE_FOLDERS: readonly string[] = [
  ...DEFAULT_FOLDERS,
  'locales',
  UI_FOLDER,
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

/** Every label reads the messages again, so they are merged only when a file changed. */
const mergedMessages = new Map<Language, { files: Messages[]; messages: Messages }>()

/**
 * Reads the UI text and scene captions of a language. A missing key takes Podium's wording in that language, or else
 * falls back to the base language, then English.
 */
export function readMessages(language: Language): Messages {
  const names = [...new Set(['en.yaml', ...listFileNames(language)])]
  const files = readFiles(names)

  const cached = mergedMessages.get(language)
  if (cached?.files.length === files.length && files.every((file, index) => file === cached.files[index]))
    return cached.messages

  const messages = applyDefaults(files.reduce(merge, {}), readDefaultMessages(names), readRetiredPlaceholders())
  mergedMessages.set(language, { files, messages })
  return messages
}

/** Podium's own wordings, without the catalogues that a user has added. */
export function readDefaultMessages(names = ['en.yaml']): Messages {
  return [...readFiles(['en.yaml'], [UI_FOLDER]), ...readFiles(names, DEFAULT_FOLDERS)].reduce(merge, {})
}

/** Like `readMessages`, without the fallback to English. */
export function readTranslatedMessages(language: Language): Messages {
  return readFiles(listFileNames(language)).reduce(merge, {})
}

export function readRetiredPlaceholders(): RetiredPlaceholders {
  return Object.assign({}, ...readFiles([RETIRED_FILE], DEFAULT_FOLDERS))
}

/** Maps the dotted key of each message that is no longer shown to the hashes of its released wordings. */
export function readRetiredMessages(): Map<string, string[]> {
  return new Map(Object.entries(Object.assign({}, ...readFiles([RETIRED_MESSAGES_FILE], DEFAULT_FOLDERS))))
}

/** Maps `scene.step` to the hashes of Podium's wordings of that cue. Any other wording is the user's. */
export function readDefaultCues(): Map<string, string[]> {
  return new Map(Object.entries(Object.assign({}, ...readFiles([DEFAULT_CUES_FILE], DEFAULT_FOLDERS))))
}

/** Reads the messages under a dotted namespace, by their dotted keys within it. */
export function readNamespace(namespace: string, language: Language): Record<string, string> {
  let messages: Messages | string | undefined = readMessages(language)
  for (const name of namespace.split('.')) messages = typeof messages === 'object' ? messages[name] : undefined
  return typeof messages === 'object' ? flattenMessages(messages) : {}
}

/** Lists the messages with their dotted keys. */
export function listMessages(messages: Messages, prefix = ''): [key: string, message: string][] {
  return Object.entries(messages).flatMap(([name, value]): [string, string][] =>
    typeof value === 'object' ? listMessages(value ?? {}, `${prefix}${name}.`) : [[prefix + name, String(value)]],
  )
}

export function flattenMessages(messages: Messages): Record<string, string> {
  return Object.fromEntries(listMessages(messages))
}

/** Reads the presenter's cues, by scene and caption name. */
export function readPresenter(language: Language): Record<string, Record<string, string>> {
  const cues = readFiles(['presenter.yaml']).reduce(merge, {})
  return (cues[language] ?? cues.en ?? {}) as Record<string, Record<string, string>>
}

export function listFileNames(language: Language): string[] {
  return [...new Set([language.split('-')[0], language])].map(name => `${name}.yaml`)
}

/** Later files override earlier ones. */
function readFiles(names: string[], folders = LOCALE_FOLDERS): Messages[] {
  return names
    .flatMap(name => folders.map(folder => resolveProjectPath(`${folder}/${name}`)))
    .filter(existsSync)
    .map(readYaml)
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

export function readYaml(path: string): Messages {
  const text = readFileSync(path, 'utf8')
  const cached = parsedFiles.get(path)
  if (cached?.text === text) return cached.messages
  const messages = parseCatalog(path, text)
  parsedFiles.set(path, { text, messages })
  return messages
}
