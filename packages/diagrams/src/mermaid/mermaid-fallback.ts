import type { Page } from 'playwright-core'
import type { PageGlobals } from './page/index.ts'
import type { NativeDrawing, NativeRequest } from './page/render-native.ts'
import type { RenderedDiagram } from './svg-utils.ts'
import { escapeHtml } from '#base/html'
import { splitDiagramContext } from '#compiler/utils'
import { rotateDiagram } from '#unfold/mermaid'
import { readAnimation } from './add-animation.ts'
import { escapeLabels } from './escape-labels.ts'
import { DIAGRAM_BOX, formatNumber, MIN_FONT_SIZE } from './svg-utils.ts'
import { readFrontMatterTitle } from './title.ts'

/** Reads the title that Mermaid draws above a chart. */
async function readVisibleTitle(page: Page, source: string): Promise<string> {
  const statement = await page.evaluate(async source => {
    const { mermaid, decodeText } = globalThis as unknown as PageGlobals
    const { db } = await mermaid.mermaidAPI.getDiagramFromText(source)
    // A timeline has it only in the common database.
    return decodeText((db.getCommonDb?.() ?? db).getDiagramTitle?.())
  }, escapeLabels(source))
  return statement || readFrontMatterTitle(source)
}

/**
 * Uses Mermaid's own drawing, once per colour scheme; CSS shows one of them. External references are removed.
 * @param page prepared by `preparePage`
 * @param text Mermaid source, with or without the compiler's context
 * @param hash identifies the result
 * @param width maximum width in px of a static drawing; by default the result fits a slide and unfolds
 * @throws Error with Mermaid's message if the source is invalid
 */
export async function drawWithMermaid(
  page: Page,
  text: string,
  hash: string,
  width?: number,
): Promise<RenderedDiagram> {
  const { source } = splitDiagramContext(text)
  const isNarrow = width !== undefined
  const room = isNarrow ? { width, height: Infinity, type: 16 } : DIAGRAM_BOX
  const animation = isNarrow ? undefined : await readAnimation(page, source)
  const render = (code: string, scheme: NativeRequest['scheme']): Promise<NativeDrawing> =>
    page.evaluate(request => (globalThis as unknown as PageGlobals).renderNative(request), {
      source: escapeLabels(code),
      id: `podium-${scheme}`,
      scheme,
      animation,
      isNarrow,
    })
  const getScale = (drawing: NativeDrawing): number =>
    Math.min(room.width / drawing.width, room.height / drawing.height, room.type / Math.max(drawing.minFontSize, 1))

  let best = { source, light: await render(source, 'light') }
  const rotated = rotateDiagram(source)
  if (rotated !== undefined && best.light.minFontSize * getScale(best.light) < MIN_FONT_SIZE) {
    const light = await render(rotated, 'light')
    if (getScale(light) > getScale(best.light)) best = { source: rotated, light }
  }
  const { light } = best
  const inner = [light, await render(best.source, 'dark')].map(({ svg }) =>
    svg.replace(/podium-(?=light|dark)/g, '{id}'),
  )
  const scale = getScale(light)
  const [shownWidth, shownHeight] = [formatNumber(light.width * scale), formatNumber(light.height * scale)]
  // In `<title>`, it would also become the slide's title.
  const label = light.title || light.description ? '' : await readVisibleTitle(page, source)
  const attributes = [
    `class="foreign-diagram" viewBox="0 0 ${shownWidth} ${shownHeight}" width="${shownWidth}" height="${shownHeight}"`,
    `role="img" aria-labelledby="{id}t" data-source="${hash}"`,
    ...(label ? [`aria-label="${escapeHtml(label)}"`] : []),
    ...(animation ? [`data-film="${escapeHtml(JSON.stringify(animation))}"`] : []),
  ]
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" ${attributes.join(' ')}>
<title id="{id}t">${escapeHtml([light.title, light.description].filter(Boolean).join('. '))}</title>
${inner.join('\n')}
</svg>
`
  return { svg, minFontSize: light.minFontSize * scale, warning: light.warning }
}
