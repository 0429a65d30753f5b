/** The code that runs next to Mermaid in a browser: bundled by `preparePage`, and imported by the web editor. */
import { assertDiagramSize, readDiagram } from '#unfold/mermaid'
import { paintStyles } from './paint-styles.ts'
import { readC4 } from './read-c4.ts'
import { convertColours, readStyles } from './read-styles.ts'
import { registerIcons } from './register-icons.ts'
import { renderNative } from './render-native.ts'

const RE_ENTITY = /&#?\w+;/g
const RE_SPLIT_ENTITY = /&[#\w]*\n[#\w]*;/g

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

/** Mermaid may wrap a long word in the middle of an entity, which it then doesn't decode. */
function decodeSplitEntities(lines: string[]): string[] {
  return lines
    .join('\n')
    .replace(RE_SPLIT_ENTITY, entity => `${decodeEntity(entity.replace('\n', ''))}\n`)
    .split('\n')
    .map(line => line.trim())
}

const globals = {
  assertDiagramSize,
  convertColours,
  decodeSplitEntities,
  decodeText,
  paintStyles,
  readC4,
  readDiagram,
  readStyles,
  registerIcons,
  renderNative,
  measured: SVGTextContentElement.prototype.getComputedTextLength,
}

export type PageGlobals = typeof globals & { mermaid: any }

Object.assign(globalThis, globals)
