/**
 * Entry point of the hidden iframe that renders Mermaid diagrams, with the code that the CLI runs through Playwright.
 */
import type { Page } from 'playwright-core'
import type { DiagramFrameMessage } from './diagram-renderer.ts'
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import mermaid from 'mermaid'
import { getSvgSize } from '#compiler/utils'
import { renderDiagram } from '#diagrams/render'
import { targetOrigin } from './presenter-protocol.ts'
import '#diagrams/page'
import '@fontsource-variable/inter/opsz.css'

const page = { evaluate: async (work: (input: unknown) => unknown, input: unknown) => work(input) } as unknown as Page
const postToParent = (message: DiagramFrameMessage) => parent.postMessage(message, targetOrigin)

async function renderToMessage(diagram: string): Promise<DiagramFrameMessage> {
  // Each script has its own font file, and Mermaid would measure a fallback font while that loads.
  // Every file has a space, which would load them all.
  await Promise.allSettled([document.fonts.load('560 20px "Inter Variable"', diagram.replaceAll(/\s/g, ''))])

  const hash = bytesToHex(sha256(utf8ToBytes(diagram)))
  const drawings = await renderDiagram(page, diagram, hash.slice(0, 16))
  return {
    diagram,
    drawn: drawings.map(({ svg }, i) => ({
      name: `diagram-${hash.slice(0, 8)}${i === 0 ? '' : `-${i + 1}`}`,
      ...getSvgSize(svg)!,
      title: /<title[^>]*>([^<]*)</.exec(svg)?.[1] ?? '',
      svg,
    })),
  }
}

addEventListener('message', ({ data, source }: MessageEvent<{ diagram: string }>) => {
  if (source === parent && typeof data?.diagram === 'string')
    renderToMessage(data.diagram).then(postToParent, (error: Error) =>
      postToParent({ diagram: data.diagram, problem: error.message }),
    )
})

// The rendering code measures Mermaid's output inside this element.
document.body.append(document.createElement('main'))
Object.assign(globalThis, { mermaid })
postToParent({})
