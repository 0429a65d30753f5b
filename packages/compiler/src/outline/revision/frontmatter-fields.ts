/** The front matter that a model may see and change. */
import { stringify } from 'yaml'
import { splitFrontMatter } from '../../parse/frontmatter/frontmatter.ts'
import { findInlineComments } from '../../parse/scanner/scan-source.ts'
import { parseLanguageTag } from '../../text/prose/language-tag.ts'
import { splitLines } from './draft.ts'

type Fields = ReadonlyMap<string, string>

const TEXT_KEYS = ['title', 'subtitle', 'description', 'theme', 'color', 'image', 'bareHeadings']
const NUMBER_KEYS = ['minutes', 'minutesPerSlide']
const KEY_ALIASES = new Map([
  ['colour', 'color'],
  ['language', 'lang'],
])
const MAX_MINUTES = 1440
const RE_KEY = /^["']?([\w-]+)["']?\s*[:=]/
/** The first line of an entry, up to its comment. */
const RE_SIMPLE_ENTRY = /^[^:=]+[:=] *(?:"(?:[^"\\]|\\.)*"|'(?:[^']|'')*'|\S+(?: +[^\s#]\S*)*)/

export function normalizeKey(key: string): string {
  return KEY_ALIASES.get(key) ?? key
}

/** Returns why a model can't have a field. An empty value removes the key. */
export function checkField(key: string, value: string): string | undefined {
  if (key === 'lang') return parseLanguageTag(value) ? undefined : 'use a language code, such as fr'
  if (NUMBER_KEYS.includes(key)) return Number(value) > 0 && Number(value) <= MAX_MINUTES ? undefined : 'use a number'
  return TEXT_KEYS.includes(key) ? undefined : "an answer can't set this key"
}

/** Only Podium and the author set it. */
export const SCRIPT_FLAG: [string, string] = ['script', 'true']

export function toYamlValue(key: string, value: string): string | number | boolean {
  if (key === 'script') return value === 'true'
  return NUMBER_KEYS.includes(key) ? Number(value) : value
}

export function readPublicFields(markdown: string, file: string): Map<string, string> {
  const { data = {}, meta } = splitFrontMatter(markdown, file)
  // The compiler has removed the private text from these.
  const published = { title: meta.markedTitle ?? meta.title, subtitle: meta.subtitle, description: meta.description }
  const values: Record<string, unknown> = { ...data, ...published }

  const fields = new Map<string, string>()
  for (const written of Object.keys(data)) {
    const key = normalizeKey(written)
    const value = ['string', 'number'].includes(typeof values[written]) ? String(values[written]) : ''
    if (value && !checkField(key, value) && findInlineComments(value).length === 0)
      fields.set(key, value.replace(/\s+/g, ' ').trim())
  }
  return fields
}

export function listChangedKeys(before: Fields, after: Fields): string[] {
  return [...new Set([...before.keys(), ...after.keys()])].filter(key => before.get(key) !== after.get(key))
}

function formatEntry(key: string, value: string | number | boolean, isToml: boolean): string {
  return isToml ? `${key} = ${JSON.stringify(value)}` : stringify({ [key]: value }, { lineWidth: 0 }).trim()
}

/** An old entry that has more than the model saw stays as a comment. */
function replaceEntry(oldLines: string[], seen: string | undefined, entry: string): string[] {
  const [first = '', ...others] = oldLines.map(line => line.trimEnd())
  const [old = ''] = RE_SIMPLE_ENTRY.exec(first) ?? []
  const oldValue = old.replace(RE_KEY, '').replace(/^\s*["']?|["']$/g, '')

  const lines =
    others.length === 0 && oldValue === (seen ?? '')
      ? [(entry + first.slice(old.length)).trim()]
      : [...[first, ...others].map(line => `# ${line}`), entry]
  return lines.filter(Boolean)
}

/** Rewrites only the lines of the keys that changed. `header` ends with the closing delimiter. */
export function updateFrontmatter(header: string, before: Fields, after: Fields, lineEnding: string): string {
  const lines = splitLines(header)
  const isToml = lines.at(-1)!.startsWith('+')
  const open = lines.slice(0, -1).findLastIndex(line => /^\uFEFF?(?:---|\+\+\+)\s*$/.test(line))
  const findLine = (from: number, test: (line: string) => boolean) =>
    lines.findIndex((line, index) => index > from && (index === lines.length - 1 || test(line)))

  for (const key of listChangedKeys(before, after)) {
    // TOML's top-level keys end at the first table.
    const start = findLine(open, line => line.startsWith('[') || normalizeKey(RE_KEY.exec(line)?.[1] ?? '') === key)
    const written = RE_KEY.exec(lines[start]!)?.[1]
    const next = written ? findLine(start, line => line.startsWith('[') || RE_KEY.test(line)) : start
    const length = lines.slice(start, next).findLastIndex(line => !/^(?:#|\s*$)/.test(line)) + 1

    const value = after.get(key)
    const entry = value === undefined ? '' : formatEntry(written ?? key, toYamlValue(key, value), isToml)
    const replacement = replaceEntry(lines.slice(start, start + length), before.get(key), entry)
    lines.splice(start, length, ...replacement.map(line => line + lineEnding))
  }
  return lines.join('')
}
