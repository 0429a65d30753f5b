import type { EmbeddedScripts } from './start-single-file-editor.ts'
import type { RenderedDiagram } from './worker/types.ts'
import { targetOrigin } from './presenter-protocol.ts'
import { callWorker } from './worker/client.ts'

/** A message from the iframe: empty when it is ready, otherwise a diagram's SVGs or its error. */
export interface DiagramFrameMessage {
  diagram?: string
  drawn?: RenderedDiagram[]
  problem?: string
}

/** Waits for the iframe's response for a diagram or, without one, for its ready message. */
function waitForMessage(frame: Window, diagram?: string): Promise<DiagramFrameMessage> {
  return new Promise(resolve => {
    addEventListener('message', function handleMessage({ source, data }: MessageEvent<DiagramFrameMessage>) {
      if (source !== frame || data.diagram !== diagram) return
      removeEventListener('message', handleMessage)
      resolve(data)
    })
  })
}

/** Builds the iframe's HTML for the single-file editor, reusing this page's fonts. */
async function createInlineFrameHtml({ drawer }: EmbeddedScripts): Promise<string> {
  const rules = [...document.styleSheets].flatMap(({ cssRules }) => [...cssRules])
  const fonts = rules.filter(rule => rule instanceof CSSFontFaceRule).map(({ cssText }) => cssText)
  return `<!doctype html><style>${fonts.join('\n')}</style><script type="module">${await drawer()}</script>`
}

/** Mermaid runs in an iframe because it modifies the document it measures in. It loads on the first diagram. */
let framePromise: Promise<Window> | undefined
async function openFrame(): Promise<Window> {
  const frame = document.createElement('iframe')
  if (globalThis.podiumPacked) frame.srcdoc = await createInlineFrameHtml(globalThis.podiumPacked)
  else frame.src = './draw.html'
  frame.className = 'diagram-frame'
  frame.setAttribute('aria-hidden', 'true')
  document.body.append(frame)
  await waitForMessage(frame.contentWindow!)
  return frame.contentWindow!
}

/**
 * Renders a Mermaid source and passes the result to the compiler worker.
 * @returns Mermaid's error message, or undefined on success
 */
export async function renderDiagramInFrame(diagram: string): Promise<string | undefined> {
  const frame = await (framePromise ??= openFrame())
  const response = waitForMessage(frame, diagram)
  frame.postMessage({ diagram }, targetOrigin)
  const { drawn = [], problem } = await response
  if (problem !== undefined) return problem
  await callWorker('diagram', { source: diagram, drawn })
  return undefined
}
