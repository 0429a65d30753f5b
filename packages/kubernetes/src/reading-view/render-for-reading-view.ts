import type { ReadingViewHooks } from '#cli/extension'
import type { CodeFigure, OfferedExercise, PagePicture, PageStep, ReadableScene } from '#cli/markup'
import type { Language } from '#client/translate'
import type { ReadingView, SceneScript, TextLookup } from '#compiler'
import type { DeckEntry, SlideConfig } from '#compiler/config'
import type { PublishedBlock } from '#live/load-block'
import type { IllustrationDefinition } from '#scenes/illustration'
import { join } from 'node:path'
import { hashContent } from '#base/cache'
import { UserError } from '#base/errors'
import { projectRoot, resolveProjectPath } from '#base/paths'
import { evaluateModules } from '#cli/evaluate'
import { escapeHtml, renderStepSvg } from '#cli/markup'
import { findIllustrationFile } from '#cli/project'
import { findTalkCaptions } from '#cli/sources'
import { resolveLanguage } from '#client/messages'
import { SCENE_BLOCK } from '#compiler'
import { stripSceneInput } from '#components/input'
import { withCaptionsProp, withTagScene } from '#components/tags'
import { getBlockName, isBlockName, loadBlockLinks } from '#live/load-block'
import { publishBlock } from '#live/resolve-block'
import { isReactiveScene, limitToOwnPart, replaceCaptions } from '#scenes/slide'
import { load } from '../../../../bin/load.js'
import { embedRecording } from '../deck/embed-recording.ts'
import { resolveSlideFiles } from '../deck/input-files/resolve-input-files.ts'
import { resolveSceneFile } from '../scene-files/find-scene-files.ts'
import { ILLUSTRATIONS_FILE } from '../talk-paths.ts'
import { readBuiltInExercises } from '../vite/exercises.ts'
import { loadScene } from '../vite/load-scene.ts'
import { simulateStory } from '../vite/simulate-scene.ts'
import { renderSceneControls } from './render-scene-controls.ts'

/** Renders the talk's illustrations to SVG, looking them up by the component that a slide names. */
export interface StaticIllustrations {
  /** Returns undefined unless the slide's component shows a code block of its section. */
  describeCode: (slide: SlideConfig, language: string) => CodeFigure | undefined
  /** Returns undefined if the slide's component is not one of the talk's covers. */
  renderCover: (slide: SlideConfig, language: Language) => Promise<string | undefined>
  /** Returns undefined if the slide's component has no static version. */
  render: (
    slide: SlideConfig,
    language: Language,
    captions?: string[],
    definition?: IllustrationDefinition,
  ) => Promise<PageStep[] | undefined>
}

export async function loadDefinition(component: string): Promise<IllustrationDefinition | undefined> {
  const file = findIllustrationFile(component)
  return file ? (await load<{ default: IllustrationDefinition }>(file)).default : undefined
}

/** An illustration without captions gets those that it has in the talk. */
export async function loadIllustrations(): Promise<StaticIllustrations> {
  const file = resolveProjectPath(ILLUSTRATIONS_FILE)
  const { render, ...others } = (await load<{ default: StaticIllustrations }>(file)).default
  return {
    ...others,
    render: async (slide, language, captions = findTalkCaptions(slide.component ?? '', slide.props ?? {}, language)) =>
      render(slide, language, captions, await loadDefinition(slide.component ?? '')),
  }
}

/** An invalid recording was already reported when the slides were compiled. */
function tryEmbedRecording(config: SlideConfig, findText?: TextLookup): SlideConfig {
  try {
    return embedRecording(config, findText)
  } catch (error) {
    if (!(error instanceof UserError)) throw error
    return {}
  }
}

type EmbeddedConfig = Omit<SlideConfig, 'input'> & { input?: unknown }

async function embedBlock(config: SlideConfig, language: string, findText?: TextLookup): Promise<EmbeddedConfig> {
  if (config.scene !== SCENE_BLOCK) return config
  const { published } = await publishBlock(config.input as unknown as SceneScript, language, findText)
  return { ...config, scene: getBlockName(published), input: published }
}

async function renderScene(name: string, input: unknown, language: string): Promise<ReadableScene> {
  const { value } = await simulateStory(name, input, language)
  // The playground has no clusters of scene blocks, so their links contain the cluster instead of naming it.
  const story = isBlockName(name) ? value.map(chapter => ({ ...chapter, isOwn: false })) : value
  const { value: drawn } = await loadScene({ name, input: JSON.stringify(input), language })
  const rendered = await evaluateModules({
    entries: [join(projectRoot, 'packages/kubernetes/src/reading-view/create-scene-animation.ts')],
    key: [name, input, language],
    input: [story, drawn],
    run: ({ toReadableScene }: typeof import('./create-scene-animation.ts')) => toReadableScene(story, drawn, language),
  })
  return rendered.value
}

function listSceneSteps({ steps, wide, portrait }: ReadableScene): PageStep[] {
  return steps.map(({ caption, altText, isPrinted, isStill }, index) => {
    const label = escapeHtml(altText || caption)
    const frame = { wide: renderStepSvg(wide, index, label), portrait: renderStepSvg(portrait, index, label) }
    return { frame, caption, altText, isPrinted, isStill }
  })
}

interface PictureContext {
  language: string
  hasPlayground: boolean
}

/** Returns undefined unless the slide has a known scene. @throws UserError if its input is invalid */
async function renderScenePicture(
  { scene, input, layout, props }: EmbeddedConfig,
  { language, hasPlayground }: PictureContext,
): Promise<PagePicture | undefined> {
  if (scene === undefined || !(isBlockName(scene) || resolveSceneFile(scene))) return undefined

  const publicInput = stripSceneInput(scene, input)
  const played = await renderScene(scene, publicInput, language)
  const drawn = { ...played, steps: replaceCaptions(played.steps, props?.captions) }
  const isQuestion = layout === 'question'
  const links =
    hasPlayground && !isQuestion && isBlockName(scene)
      ? await loadBlockLinks(input as PublishedBlock)
      : played.steps.map(step => step.runs ?? null)

  const controls = isQuestion ? undefined : await renderSceneControls(scene, publicInput, resolveLanguage(language))
  const file = `${scene}-${hashContent(JSON.stringify([drawn, links, controls?.controlsOptions])).slice(0, 8)}`
  const { steps, ...extras } = drawn
  const opensAtStart = isReactiveScene(scene)
  return { steps: listSceneSteps(drawn), isQuestion, scene: { ...extras, ...controls, file, links, opensAtStart } }
}

/** Returns the scenes by passage ID. */
async function renderScenes(
  { passages, language }: ReadingView,
  { config: deck, findText, hasPlayground }: { config?: DeckEntry; findText?: TextLookup; hasPlayground: boolean },
): Promise<Map<string, PagePicture>> {
  // A hidden slide's part of a sequence must not return in another scene.
  const configs = [...passages.map(({ config }) => config), ...Object.values(deck?.slides ?? {})]
  const shown = new Map<string, PagePicture>()

  for (const { id, config, captions } of passages) {
    const { slide, problem, locate } = await resolveSlideFiles(limitToOwnPart(config, configs), findText)
    if (problem) throw new UserError(`scene ${slide.scene}: ${locate(problem)}`)

    const embedded = await embedBlock(tryEmbedRecording(slide, findText), language, findText)
    const props = { captions: embedded.props?.captions ?? captions ?? null }
    const picture = await renderScenePicture({ ...embedded, props }, { language, hasPlayground })
    if (picture) shown.set(id, picture)
  }
  return shown
}

export const renderSlideScenes: ReadingViewHooks['renderSlideScenes'] = async ({ content, frontmatter }, context) => {
  // Vue's parser is loaded only for a deck that has custom slides.
  const { listSlideScenes } = await import('./list-slide-scenes.ts')
  const pictures: PagePicture[] = []

  for (const { language, ...config } of listSlideScenes(content, context.language)) {
    // An invalid scene shows its error on the slide, and compiling it has reported it.
    const story = await simulateStory(config.scene!, config.input, language).catch(() => undefined)
    if (!story || story.value.some(({ problem }) => problem !== undefined)) continue

    const picture = await renderScenePicture({ ...config, layout: frontmatter.layout }, { ...context, language })
    if (picture) pictures.push(picture)
  }
  return pictures
}

/**
 * The exercises offered after each passage: those it contains or names, and those related to it or its scene. Another
 * article may share a heading ID with the talk by chance, so only those in the deck config count.
 */
function getOfferedExercises(
  { passages }: ReadingView,
  language: Language,
  deck?: DeckEntry,
): Map<string, OfferedExercise[]> {
  const known = readBuiltInExercises(language)
  return new Map(
    passages.map(({ id, config: { task, scene = '' } }) => [
      id,
      typeof task === 'object'
        ? [{ id: task.id, title: task.title || task.goal }]
        : known
            .filter(
              ({ id: name, read }) =>
                name === task || (deck?.slides?.[id] && read.includes(id)) || read.includes(scene),
            )
            .map(({ id, title, story }) => ({ id, title, story })),
    ]),
  )
}

export const renderForReadingView: ReadingViewHooks['renderForReadingView'] = async (view, context) => {
  const reading = {
    ...view,
    passages: view.passages.map(each => ({ ...each, config: withTagScene(withCaptionsProp(each.config)) })),
  }
  const language = resolveLanguage(reading.language)
  const cover = context.config?.slides?.cover
  const illustrations = new Map<string, PagePicture>()
  const codeFigures = new Map<string, CodeFigure>()

  for (const { id, config, captions } of reading.passages) {
    if (!config.component) continue
    const { render, describeCode } = await loadIllustrations()

    const steps = await render(config, language, captions)
    if (steps) illustrations.set(id, { steps })

    const figure = describeCode(config, reading.language)
    if (figure) codeFigures.set(id, figure)
  }

  return {
    codeFigures,
    cover: cover?.component ? await (await loadIllustrations()).renderCover(cover, language) : undefined,
    exercises: context.hasPlayground ? getOfferedExercises(reading, language, context.config) : new Map(),
    pictures: new Map([...illustrations, ...(await renderScenes(reading, context))]),
  }
}
