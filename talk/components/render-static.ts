/** Renders the illustrations to static SVG for the reading view. */
import type {
  IllustrationDefinition,
  IllustrationFrame,
  Language,
  NodeQuestion,
  SlideConfig,
  StaticIllustrations,
} from '#kubernetes/drawing'
import { h } from 'vue'
import { renderToString } from 'vue/server-renderer'
import { addCaptions, escapeHtml, IllustrationSvg, loadNodeFeedback } from '#kubernetes/drawing'
import { describeCode } from './describe-code.ts'
import { renderPortrait } from './render-portrait.ts'
import { StrandPicture } from './strand/StrandPicture.ts'

/** The talk's cover, which is a night scene in both colour schemes. The home page crops it to the pod. */
async function renderCover({ component }: SlideConfig, language: Language): Promise<string | undefined> {
  if (component !== 'ClusterStrand') return undefined
  const svg = await renderToString(h(StrandPicture, { view: 'night', language }))
  return svg
    .replace('class="strand"', 'class="strand night" data-night-crop="318 16 630 456"')
    .replace('viewBox="0 0 980 552"', 'viewBox="32 16 916 456" width="916" height="456"')
}

async function renderFrame(frame: IllustrationFrame, isNight: boolean, isWide: boolean): Promise<string> {
  // A night picture has a visible edge.
  const marginY = isNight ? 20 : 0
  const marginX = isWide ? 56 : marginY

  const svg = await renderToString(h(IllustrationSvg, { frame }))
  return svg
    .replace(
      'class="picture-step"',
      `xmlns="http://www.w3.org/2000/svg" class="picture-step${isNight ? ' night' : ''}"`,
    )
    .replace(/viewBox="0 0 (\d+) (\d+)"/, (_, innerWidth: string, innerHeight: string) => {
      const width = Number(innerWidth) + 2 * marginX
      const height = Number(innerHeight) + 2 * marginY
      return `viewBox="${-marginX} ${-marginY} ${width} ${height}" width="${width}" height="${height}"`
    })
    .replace('>', () => `><title>${escapeHtml(frame.altText ?? frame.caption ?? '')}</title>`)
}

async function renderIllustration(
  { component = '', props = {}, night }: SlideConfig,
  language: Language,
  captions?: string[],
  definition?: IllustrationDefinition,
): ReturnType<StaticIllustrations['render']> {
  if (!definition) return undefined

  const { draw, portraitBox, isFullBleed = false } = definition
  const steps = addCaptions(draw(language, false, props), captions)
  const portraitFrames = draw(language, true, props)

  const isNight = night !== undefined || (component === 'Street' && props.view !== 'morning')
  const { asks } = props as { asks?: NodeQuestion }
  const feedback = steps[0]!.parts.some(part => part.choice) ? await loadNodeFeedback(language, asks) : undefined

  return Promise.all(
    steps.map(async (step, index) => {
      const { caption, altText, isPrinted, isStill } = step
      const wide = await renderFrame(step, isNight, isFullBleed)
      const portraitStep = { ...step, parts: portraitFrames[index]!.parts }
      const portrait = await renderPortrait(portraitStep, isNight, portraitBox)
      return {
        frame: { wide, portrait },
        caption,
        altText,
        isPrinted,
        isStill,
        feedback: index === 0 ? feedback : undefined,
      }
    }),
  )
}

export default { describeCode, renderCover, render: renderIllustration } satisfies StaticIllustrations
