/** Renders the illustrations' portrait layouts, for phones. */
import type { IllustrationDefinition, IllustrationFrame } from '#kubernetes/drawing'
import { h } from 'vue'
import { renderToString } from 'vue/server-renderer'
import { escapeHtml, IllustrationSvg } from '#kubernetes/drawing'

const RE_FONT_SIZE = /(?<= font-size=")[\d.]+/g

/** The space for an illustration on a 360 × 640 phone, and the smallest text there with a margin for rounding, in px. */
const PHONE = { width: 352, height: 410, fontSize: 12.02 }

/** Raises the labels that a small phone would show too small. The portrait layouts leave room for that. */
function enlargeSmallText(svg: string, width: number, height: number): string {
  const scale = Math.min(PHONE.width / width, PHONE.height / height)
  const minSize = Math.ceil((10 * PHONE.fontSize) / scale) / 10
  // Hinting would widen small labels beyond their boxes.
  const style = `font-size:${minSize}px;text-rendering:geometricPrecision`

  return svg
    .replace(RE_FONT_SIZE, size => String(Math.max(Number(size), minSize)))
    .replace(' viewBox=', ` style="${style}" viewBox=`)
}

/** Returns undefined for an illustration without a portrait layout. */
export async function renderPortrait(
  frame: IllustrationFrame,
  isNight: boolean,
  viewBox: IllustrationDefinition['portraitBox'],
): Promise<string | undefined> {
  if (!viewBox) return undefined

  const [, , width, height] = viewBox
  const svg = await renderToString(
    h(IllustrationSvg, {
      frame,
      xmlns: 'http://www.w3.org/2000/svg',
      class: { night: isNight },
      viewBox: viewBox.join(' '),
      width,
      height,
    }),
  )
  return enlargeSmallText(svg, width, height).replace(
    '>',
    () => `><title>${escapeHtml(frame.altText ?? frame.caption ?? '')}</title>`,
  )
}
