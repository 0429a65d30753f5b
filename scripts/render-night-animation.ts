import type { Buffer } from 'node:buffer'
import type { IllustrationFrame, IllustrationPart } from '../packages/scenes/src/illustration/frame-parts.ts'
import { readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import * as fontkit from 'fontkit'
import subsetFont from 'subset-font'
import { readColourTokens } from '../packages/cli/src/reading-view/scene-svg.ts'
import { findTalkCaptions } from '../packages/cli/src/slidev/borrow-captions.ts'
import { renderShape } from '../packages/scenes/src/draw/shapes-to-svg.ts'
import { createText, ink } from '../packages/scenes/src/draw/shapes.ts'
import { drawStreet } from '../talk/components/illustrations/street.ts'

/** Text is converted to paths, because an SVG shown as an image can't load fonts. */
type FontsByWeight = Map<string, fontkit.Font>

const DEFAULT_WEIGHT = '500'
const TURN_SECONDS = 0.35

const font = createRequire(import.meta.url).resolve('@fontsource-variable/inter/files/inter-latin-opsz-normal.woff2')

async function loadFonts(svg: string): Promise<FontsByWeight> {
  const bytes = await readFile(font)
  const weights = new Set([...svg.matchAll(/font-weight="(\d+)"/g)].map(match => match[1]!)).add(DEFAULT_WEIGHT)
  const subset = async (weight: string): Promise<Buffer> =>
    subsetFont(bytes, svg, { targetFormat: 'truetype', variationAxes: { wght: Number(weight), opsz: 32 } })
  return new Map(
    await Promise.all(
      [...weights].map(async weight => [weight, fontkit.create(await subset(weight)) as fontkit.Font] as const),
    ),
  )
}

function convertTextToPaths(svg: string, fonts: FontsByWeight): string {
  return svg.replace(/<text ([^>]*)>([^<]*)<\/text>/g, (_, attributes: string, text: string) => {
    const {
      x,
      y,
      'font-size': size,
      'font-weight': weight = DEFAULT_WEIGHT,
      fill = ink,
      'text-anchor': anchor,
    } = Object.fromEntries([...attributes.matchAll(/([\w-]+)="([^"]*)"/g)].map(([, name, value]) => [name!, value!]))
    const font = fonts.get(weight)!
    const scale = Number(size) / font.unitsPerEm
    const { glyphs, positions } = font.layout(
      text.replaceAll('&quot;', '"').replaceAll('&lt;', '<').replaceAll('&amp;', '&'),
    )
    let advance = 0
    const outlines = glyphs.map((glyph, at) => {
      const left = advance
      advance += positions[at]!.xAdvance * scale
      return glyph.path
        .scale(scale, -scale)
        .translate(left, 0)
        .toSVG()
        .replace(/-?\d+\.\d+/g, number => String(Math.round(Number(number) * 10) / 10))
    })
    const start = Number(x) - (anchor === 'middle' ? advance / 2 : anchor === 'end' ? advance : 0)
    return `<path transform="translate(${Math.round(start * 10) / 10} ${y})" fill="${fill}" d="${outlines.join('')}"/>`
  })
}

/** The visible parts, and their duration in seconds. */
interface Frame {
  parts: string[]
  lasts: number
}

const renderCaption = (caption: string) =>
  renderShape(createText(73, 646, caption, { size: 31, weight: 600, fill: ink }))

function renderPart({ shapes, opacity = 1 }: IllustrationPart): string {
  return `<g transform="translate(73 92) scale(1.306)" opacity="${opacity}">${shapes.flat().map(renderShape).join('')}</g>`
}

/** Returns a short frame for each turn in which a part of the step enters. */
function renderTurns({ parts, overlays = [] }: IllustrationFrame, before?: IllustrationFrame): Frame[] {
  if (!before) return []

  const getTurn = ({ id, turn = 0 }: IllustrationPart) => (before.parts.some(part => part.id === id) ? 0 : turn)
  const turns = [...new Set(parts.map(getTurn))].sort((a, b) => a - b)

  return turns.slice(0, -1).map(now => {
    const shown = [
      ...parts.filter(part => getTurn(part) <= now),
      ...overlays.filter(({ turn = 0, until }) => turn <= now && now < until),
    ]
    return { parts: shown.map(renderPart), lasts: TURN_SECONDS }
  })
}

/** `pauses` has the seconds for which each step rests. */
function renderView(view: string, pauses: number[]): Frame[] {
  const steps = drawStreet('en', false, { view })
  const captions = findTalkCaptions('Street', { view }, 'en')!

  return steps.flatMap((step, index) => {
    const caption = renderCaption(captions[index]!)
    const rest = { parts: step.parts.map(renderPart), lasts: pauses[index]! }

    return [...renderTurns(step, steps[index - 1]), rest].map(({ parts, lasts }) => ({
      parts: [...parts, caption],
      lasts,
    }))
  })
}

/** Renders the talk's night scene as an animated SVG: the question, then each component that reacted. */
export async function renderNightAnimation(): Promise<string> {
  const frames = [...renderView('question', [2.4, 2, 3]), ...renderView('answer', [1.6, 2.4, 4])]
  const all = frames.reduce((sum, { lasts }) => sum + lasts, 0)
  const starts = frames.map((_, at) => (frames.slice(0, at).reduce((sum, { lasts }) => sum + lasts, 0) / all) * 100)
  const title = renderShape(
    createText(73, 60, '3:07. A machine dies. Who gets up?', { size: 44, weight: 700, fill: ink }),
  )
  // Ordered by their last appearance, so that a machine's new background doesn't cover its pod.
  const parts = [title, ...[...new Set(frames.flatMap(frame => frame.parts).reverse())].reverse()]
  const fonts = await loadFonts(parts.join(''))
  const rules: string[] = []
  const drawn = parts.map((part, number) => {
    const shown = frames.map(frame => part === title || frame.parts.includes(part))
    const outlines = convertTextToPaths(part, fonts)
    if (shown.every(Boolean)) return outlines
    const keyframes = shown.flatMap((isShown, at) =>
      isShown === shown[at - 1] ? [] : [`${starts[at]!.toFixed(2)}%{opacity:${Number(isShown)}}`],
    )
    rules.push(
      `@keyframes p${number}{${keyframes.join('')}}.p${number}{opacity:${Number(shown.at(-1))};animation:p${number} ` +
        `${all.toFixed(1)}s step-end infinite}`,
    )
    return `<g class="p${number}">${outlines}</g>`
  })
  const { dark } = await readColourTokens()
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="20 0 1240 676" width="1240" height="676" role="img" fill="none">
<title>Three copies of a website run. At 3:07 a machine dies; at 3:13 there are three again. Seven windows light up, one for each program that got up; you slept.</title>
<style>svg{${dark}--moon:#f0e6b8}${rules.join('')}@media(prefers-reduced-motion:reduce){g{animation:none!important}}</style>
<rect x="20" width="1240" height="676" rx="14" fill="var(--paper)"/>
${drawn.join('\n')}
</svg>
`
}
