import type { Packed } from './packed.ts'
import type { DrawnHere } from './worker/shown.ts'
import { ownOrigin } from './stage.ts'
import { ask } from './worker/ask.ts'

/** What that page says: that it is ready, or of a source what was drawn or what is wrong with it. */
export interface Told { diagram?: string, drawn?: DrawnHere[], problem?: string }

/** Waits for what a frame says of a diagram, or at first. */
function said(frame: Window, diagram?: string): Promise<Told> {
  return new Promise((resolve) => {
    addEventListener('message', function hear({ source, data }: MessageEvent<Told>) {
      if (source !== frame || data.diagram !== diagram)
        return
      removeEventListener('message', hear)
      resolve(data)
    })
  })
}

/** That page where the desk is one file: it has the letters of this one. */
async function packedPage({ drawer }: Packed): Promise<string> {
  const rules = [...document.styleSheets].flatMap(({ cssRules }) => [...cssRules])
  const fonts = rules.filter(rule => rule instanceof CSSFontFaceRule).map(({ cssText }) => cssText)
  return `<!doctype html><style>${fonts.join('\n')}</style><script type="module">${await drawer()}</script>`
}

/**
 * A page of its own, since Mermaid changes what it measures with; it is fetched when the first article has a diagram.
 */
let drawer: Promise<Window> | undefined
async function openDrawer(): Promise<Window> {
  const frame = document.createElement('iframe')
  if (globalThis.podiumPacked)
    frame.srcdoc = await packedPage(globalThis.podiumPacked)
  else
    frame.src = './draw.html'
  frame.className = 'desk-drawer'
  frame.setAttribute('aria-hidden', 'true')
  document.body.append(frame)
  await said(frame.contentWindow!)
  return frame.contentWindow!
}

/**
 * Draws a Mermaid source for the compiler.
 * @returns what is wrong with it, in Mermaid's words, if anything is
 */
export async function draw(diagram: string): Promise<string | undefined> {
  const frame = await (drawer ??= openDrawer())
  const answer = said(frame, diagram)
  frame.postMessage({ diagram }, ownOrigin)
  const { drawn = [], problem } = await answer
  if (problem !== undefined)
    return problem
  await ask('diagram', { source: diagram, drawn })
  return undefined
}
