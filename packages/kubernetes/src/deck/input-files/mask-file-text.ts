/** kubectl's messages quote what it read, and a build's log may be public. */
import type { InputFile } from './types.ts'
import { Buffer } from 'node:buffer'
import { MASK } from '#cluster/privacy'
import { isObject } from '#scenes/input'

const RE_PATCH = /error when applying patch:.*\sfor: (?=")/gs
/** Quoting and escaping leave these runs intact. */
const RE_WORD = /[\p{L}\p{N}+/_-]+/gu
const RE_NAME_SEPARATOR = /[./]/
/** A shorter value is masked only where it is a whole word. */
const MIN_SUBSTRING_LENGTH = 4

function listScalars(value: unknown, seen = new Set<unknown>()): string[] {
  if (typeof value !== 'object' || value === null) return [String(value ?? '')]
  if (seen.has(value)) return []

  seen.add(value)
  return Object.values(value).flatMap(item => listScalars(item, seen))
}

/** A file that isn't a manifest may be the content of a Secret. */
function listSecretValues({ text, documents }: InputFile): string[] {
  if (documents.length === 0) return [text]

  return documents
    .flatMap(document => (isObject(document) && Array.isArray(document.items) ? document.items : document))
    .filter(isObject)
    .filter(({ kind }) => kind === 'Secret' || kind === undefined)
    .flatMap(({ apiVersion, kind, metadata, type, ...content }) => listScalars(content))
}

/** Removes a failed patch, and the values of Secrets, plain or in base64. */
export function maskFileText(message: string, files: readonly InputFile[]): string {
  const forms = files
    .flatMap(listSecretValues)
    .flatMap(value => [value, Buffer.from(value).toString('base64'), Buffer.from(value, 'base64').toString()])
  const secrets = new Set(forms.flatMap(form => form.match(RE_WORD) ?? []))
  const long = [...secrets].filter(({ length }) => length >= MIN_SUBSTRING_LENGTH)
  // Masking a file's name would give the value away.
  const names = new Set(files.flatMap(({ name }) => name.split(RE_NAME_SEPARATOR)))
  const isSecret = (word: string) =>
    !word.split('/').every(part => part === '' || names.has(part)) &&
    (secrets.has(word) || long.some(secret => word.includes(secret)))

  return message.replace(RE_PATCH, '').replace(RE_WORD, word => (isSecret(word) ? MASK : word))
}
