import type { ReadingOptions, ReadingView, TextLookup } from '#compiler'
import type { SlideConfig } from '#compiler/config'
import type { ReadableScene } from '../../kubernetes/reading-view/create-scene-animation.ts'
import type { Language } from '../../locales/translate.ts'
import type { OfferedExercise, PageContext, PageScene } from './page.ts'
import { copyFile, mkdir, readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { buildReadingView } from '#compiler'
import { hashContent } from '../../cache.ts'
import { UserError } from '../../errors.ts'
import { embedRecording } from '../../kubernetes/deck/embed-recording.ts'
import { getStandaloneColourCss, renderStillSvg } from '../../kubernetes/reading-view/scene-svg.ts'
import { resolveSceneFile } from '../../kubernetes/scenes/find-scene-files.ts'
import { limitToOwnPart } from '../../kubernetes/scenes/scene-sequences.ts'
import { readBuiltInExercises } from '../../kubernetes/vite/exercises.ts'
import { simulateStory } from '../../kubernetes/vite/simulate-scene.ts'
import { readMessages } from '../../locales/read.ts'
import { knownLanguage, translator } from '../../locales/translate.ts'
import { evaluateModule } from '../../slidev/node/evaluate-module.ts'
import { projectRoot } from '../run-command.ts'
import { buildGlossary } from './build-glossary.ts'
import { loadConfigDiagrams } from './config-diagrams.ts'
import { createCodeHighlighter } from './highlight-code.ts'
import { getDiagramFileName, renderReadingPage } from './page.ts'
import { renderCover, renderIllustrations } from './render-illustrations.ts'
import { findReadingScript, writeClient } from './write-client.ts'

export interface ReadingViewOptions extends Omit<ReadingOptions, 'highlight' | 'drawing'> {
  source: string
  /** Markup of the article's diagrams, by name. */
  drawings?: ReadonlyMap<string, string>
  links: PageContext['links']
  slideOf: PageContext['getSlideRoute']
  brandingCss?: string
  /** Image for the top of the page. The built-in talk has its own. */
  cover?: string
  address?: string
}

/** Everything needed to render the reading view and the handout. */
export interface PreparedReading {
  reading: ReadingView
  context: PageContext
  language: Language
}

/** Messages that the client script formats, so their placeholders are kept. */
const CLIENT_MESSAGE_KEYS = ['contents', 'close', 'nothing', 'scheme', 'answer', 'run', 'position', 'large'] as const

function getClientMessages(language: Language): Record<string, string> {
  const messages = readMessages(language).reading as Record<string, string>
  return Object.fromEntries(CLIENT_MESSAGE_KEYS.map(key => [key, messages[key]!.replaceAll(', number}', '}')]))
}

/** An invalid recording was already reported when the slides were compiled. */
function tryEmbedRecording(plan: SlideConfig, findText?: TextLookup): SlideConfig {
  try {
    return embedRecording(plan, findText)
  } catch (error) {
    if (!(error instanceof UserError)) throw error
    return {}
  }
}

async function renderScene(name: string, input: unknown, language: string): Promise<ReadableScene> {
  const { value: story } = await simulateStory(name, input)
  const code = `// Kept for each scene by itself: ${hashContent(JSON.stringify([name, input]))}
import { toReadableScene } from ${JSON.stringify(join(projectRoot, 'src/kubernetes/reading-view/create-scene-animation.ts'))}
export default story => toReadableScene(story, ${JSON.stringify(language)})`
  return (await evaluateModule<ReadableScene>(code, story)).value
}

/** Returns the scenes by passage ID. */
async function renderScenes(
  { passages, language }: ReadingView,
  findText?: TextLookup,
): Promise<Map<string, PageScene>> {
  const plans = passages.map(({ plan }) => plan)
  const shown = new Map<string, PageScene>()
  for (const { id, plan } of passages) {
    const { scene, input, layout } = tryEmbedRecording(limitToOwnPart(plan, plans), findText)
    if (scene === undefined || !resolveSceneFile(scene)) continue
    const drawn = await renderScene(scene, input, language)
    const file = `${scene}-${hashContent(JSON.stringify(drawn)).slice(0, 8)}`
    shown.set(id, { file, isQuestion: layout === 'question', scene: drawn })
  }
  return shown
}

/** The exercises offered after each passage: those it contains or names, and those related to it or its scene. */
function getOfferedExercises({ passages }: ReadingView, language: Language): Map<string, OfferedExercise[]> {
  const known = readBuiltInExercises(language)
  return new Map(
    passages.map(({ id, plan: { task, scene = '' } }) => [
      id,
      typeof task === 'object'
        ? [{ id: task.id }]
        : known
            .filter(({ id: name, read }) => name === task || read.includes(id) || read.includes(scene))
            .map(({ id, title, story }) => ({ id, title, story })),
    ]),
  )
}

/**
 * Compiles an article for the reading view and runs its scenes.
 * @throws {ArticleError} if the article is invalid
 */
export async function prepareReading({
  source,
  drawings,
  links,
  slideOf,
  address,
  brandingCss: look,
  cover: own,
  ...options
}: ReadingViewOptions): Promise<PreparedReading> {
  const fences = [...source.matchAll(/^[ \t>]*(?:`{3,}|~{3,})\s*\{?\.?([\w#+-]+)/gm)].map(match =>
    match[1]!.toLowerCase(),
  )
  const { reading, drawings: planned } = await loadConfigDiagrams(
    buildReadingView(source, {
      ...options,
      highlight: await createCodeHighlighter(fences),
      drawing: name => drawings?.get(name),
    }),
  )
  const language = knownLanguage(reading.language)
  const cover = (await renderCover(options.plan?.slides?.cover, language)) ?? own
  return {
    reading,
    language,
    context: {
      translate: translator(language, readMessages(language)),
      exercises: links.cluster ? getOfferedExercises(reading, language) : new Map(),
      scenes: await renderScenes(reading, options.findText),
      drawings: new Map([...planned, ...(await renderIllustrations(reading, language))]),
      cover,
      links,
      getSlideRoute: slideOf,
      address,
      brandingCss: look,
      ...(options.plan?.headmatter?.glossary === true && { glossary: await buildGlossary(reading, language) }),
    },
  }
}

/** Writes the reading view into a folder. It doesn't use Slidev, and all text is readable without JavaScript. */
export async function writeReadingView(
  { reading, context: around, language }: PreparedReading,
  out: string,
): Promise<void> {
  await mkdir(join(out, 'scenes'), { recursive: true })
  for (const { file, scene } of around.scenes.values()) {
    for (const shape of ['wide', 'upright'] as const) {
      await writeFile(join(out, 'scenes', `${file}.${shape}.json`), JSON.stringify(scene[shape]))
      await writeFile(join(out, 'scenes', `${file}.${shape}.svg`), await renderStillSvg(scene[shape]))
    }
  }
  const diagramCss = await readFile(join(projectRoot, 'src/styles/diagram.css'), 'utf8')
  const styleTag =
    `<style>${await getStandaloneColourCss()}:root{--line-weight:1.5px;--font-sans:Inter,system-ui,sans-serif}${diagramCss}` +
    '</style>'
  for (const [id, drawing] of around.drawings) {
    for (const shape of ['wide', 'upright'] as const) {
      if (drawing[shape]) {
        await writeFile(
          join(out, 'scenes', getDiagramFileName(id, drawing, shape)),
          drawing[shape].replace('</title>', () => `</title>${styleTag}`),
        )
      }
    }
  }
  const html = renderReadingPage(reading, around).replace(
    '<html ',
    () => `<html data-words="${JSON.stringify(getClientMessages(language)).replaceAll('"', '&quot;')}" `,
  )
  await copyFile(join(projectRoot, 'public/favicon.svg'), join(out, 'favicon.svg'))
  await writeClient(out, 'read', html)
  const script = await findReadingScript(out)
  // The CSS is inlined to save a render-blocking request.
  const style = (await readFile(join(out, 'read.css'), 'utf8')).trim()
  await writeFile(
    join(out, 'index.html'),
    html
      .replace('<script type="module" src="read.js">', () => `<script type="module" src="${script}">`)
      .replace('<link rel="stylesheet" href="read.css">', () => `<style>${style}</style>`),
  )
  await rm(join(out, 'read.css'))
}
