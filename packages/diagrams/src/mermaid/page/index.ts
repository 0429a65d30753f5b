/** The code that runs next to Mermaid in a browser: bundled by `preparePage`, and imported by the web editor. */
import { assertDiagramSize, readDiagram } from '#unfold/mermaid'
import { paintStyles } from './paint-styles.ts'
import { readC4 } from './read-c4.ts'
import { convertColours, readStyles } from './read-styles.ts'
import { registerIcons } from './register-icons.ts'
import { renderNative } from './render-native.ts'

const RE_ENTITY = /&#?\w+;/g
const RE_LINE_BREAK = /<br ?\/?>/i
const RE_TAG = /<\/?[a-z][^<>]*>/gi
/** Asterisks or underscores at the start or end of a word. */
const RE_EMPHASIS = /(?<![\p{L}\p{N}*_])[*_]{1,3}(?=[^\s*_])|(?<=[^\s*_])[*_]{1,3}(?![\p{L}\p{N}*_])/gu

function decodeEntity(entity: string): string {
  // In text, HTML would also read the `&reg` of `&region;` as an entity. In an attribute, it doesn't.
  const reader = document.createElement('template')
  reader.innerHTML = `<i title="${entity}"></i>`
  return reader.content.querySelector('i')!.title
}

/** Restores the entities that Mermaid's parser replaces with placeholders. */
function decodeText(text: unknown): string {
  return String(text ?? '')
    .replaceAll('ﬂ°°', '&#')
    .replaceAll('ﬂ°', '&')
    .replaceAll('¶ß', ';')
    .replace(RE_ENTITY, decodeEntity)
    .trim()
}

/** Returns the lines of a label, without its tags or Markdown emphasis. */
function readLabel(label: string, type?: string): string[] {
  const text = type === 'markdown' ? label.replace(RE_EMPHASIS, '').replaceAll('\n', '<br>') : label
  return text.split(RE_LINE_BREAK).map(line => decodeText(line.replace(RE_TAG, '')))
}

const globals = {
  assertDiagramSize,
  convertColours,
  decodeText,
  paintStyles,
  readC4,
  readDiagram,
  readLabel,
  readStyles,
  registerIcons,
  renderNative,
}

export type PageGlobals = typeof globals & { mermaid: any }

Object.assign(globalThis, globals)
