/** The code that runs next to Mermaid in a browser: bundled by `preparePage`, and imported by the web editor. */
import { readDiagram } from '#unfold/mermaid'
import { renderNative } from './render-native.ts'

/** Restores the entities that Mermaid's parser replaces with placeholders. */
function decodeText(text: unknown): string {
  const reader = document.createElement('textarea')
  reader.innerHTML = String(text ?? '')
    .replaceAll('ﬂ°°', '&#')
    .replaceAll('ﬂ°', '&')
    .replaceAll('¶ß', ';')
  return reader.value.trim()
}

const globals = {
  decodeText,
  readDiagram,
  renderNative,
  measured: SVGTextContentElement.prototype.getComputedTextLength,
}

export type PageGlobals = typeof globals & { mermaid: any }

Object.assign(globalThis, globals)
