import type { IllustrationContext, IllustrationFailure, ResolvedIllustrations } from '#cli/extension'
import type { Problem } from '#cli/log'
import type { Language } from '#client/translate'
import type { Illustration, IllustrationRequest, TextLookup } from '#compiler'
import type { DeckEntry, Json, SlideConfig } from '#compiler/config'
import type { Exercise } from '#compiler/exercises'
import type { ResolvedSlide } from './input-files/resolve-input-files.ts'
import type { InputProblem } from './list-scene-warnings.ts'
import { readFileSync } from 'node:fs'
import { closestMatch } from 'leven'
import { UserError } from '#base/errors'
import { projectRoot } from '#base/paths'
import { isYamlError } from '#base/yaml'
import { findComponentFile, findNamedDiagram, listDiagramFiles, showsStepCaptions } from '#cli/project'
import { findTalkCaptions } from '#cli/sources'
import { languages, resolveLanguage } from '#client/messages'
import { parseDrawing } from '#client/pictures'
import { ArticleError, findSecrets, SCENE_BLOCK, SECRET_WARNING } from '#compiler'
import { stripSceneInput } from '#components/input'
import { isSceneTag, withCaptionsProp, withTagScene } from '#components/tags'
import content from '#extension/content'
import { resolveSceneBlock } from '#live/resolve-block'
import { isCaptionedExample, limitToOwnPart } from '#scenes/slide'
import { load } from '../../../../bin/load.js'
import { listSceneNames } from '../scene-files/find-scene-files.ts'
import { SNIPPET_READER_FILE, STORY_PLACEMENT } from '../talk-paths.ts'
import { readBuiltInExercises } from '../vite/exercises.ts'
import { stripSceneProps, toJsonAttribute } from '../vite/strip-scene-props.ts'
import { getSceneSummary } from './cached-scene-cues.ts'
import { checkSceneCaptions } from './check-scene-captions.ts'
import { listConfigFields } from './config-fields.ts'
import { embedRecording } from './embed-recording.ts'
import { findFieldLine, listYamlFields } from './field-lines.ts'
import { resolveSlideFiles } from './input-files/resolve-input-files.ts'
import { listSceneWarnings } from './list-scene-warnings.ts'

/** Turns the illustrations of an article's directives and of its deck config into slide markup. */
export async function resolveIllustrations(context: IllustrationContext): Promise<ResolvedIllustrations> {
  const { article, language, requests, config, findText, site } = context
  const planned = Object.values(config?.slides ?? {}).map(withTagScene)
  const own = await resolveArticleIllustrations(requests, article, language, { planned, findText, site })
  if (!config) return own
  const configured = await resolveConfigIllustrations(
    { ...config, language: resolveLanguage(config.language) },
    projectRoot,
    requests,
    findText,
  )
  return {
    illustrations: new Map([...own.illustrations, ...configured.illustrations]),
    comments: configured.comments,
    problems: [...own.problems, ...configured.problems],
    failures: [...(own.failures ?? []), ...(configured.failures ?? [])],
    warnings: [...(own.warnings ?? []), ...(configured.warnings ?? [])],
  }
}

/**
 * Turns the diagrams, scenes and components of a deck config into slide markup. Runs each scene once.
 * @param deckConfig the deck config
 * @param root the folder in which names are resolved
 * @param directiveRequests illustrations that the article's directives also request
 * @param findText reads files next to the article
 */
export async function resolveConfigIllustrations(
  deckConfig: DeckEntry,
  root: string,
  directiveRequests: readonly IllustrationRequest[] = [],
  findText?: TextLookup,
): Promise<ResolvedIllustrations> {
  const illustrations = new Map<string, Illustration>()
  const problems: string[] = []
  const failures: IllustrationFailure[] = []
  const warnings: Problem[] = []
  const diagrams = new Set(listDiagramFiles().map(file => file.split('.')[0]))
  const comments = new Map<string, string[]>()
  const language = deckConfig.language as Language
  const deck = [
    ...Object.values(deckConfig.slides ?? {}).map(withTagScene),
    ...directiveRequests.map(({ config }) => config),
  ]
  if (deck.some(isNodeQuestion)) await assertValidNodes()
  for (const [key, planned] of Object.entries(deckConfig.slides ?? {})) {
    const files = await resolveSlideFiles(withCaptionsProp(planned), findText)
    const slide = limitToOwnPart(files.slide, deck)
    const findLine = async (message: string) => findFieldLine(await listConfigFields(deckConfig, key), message)
    const missing =
      slide.diagram !== undefined && !diagrams.has(slide.diagram)
        ? `diagram ${slide.diagram}`
        : slide.component !== undefined && !findComponentFile(slide.component, root)
          ? `component ${slide.component}`
          : undefined
    if (missing) {
      failures.push({ key, message: `deck.config.ts: ${key}: unknown ${missing}` })
      continue
    }
    try {
      if (files.problem) throw new UserError(files.problem)
      const illustration = await createIllustration(slide, language)
      if (illustration) illustrations.set(key, illustration)
      for (const { severity = 'warning', code, message } of [
        ...(await checkScene(slide, language, files)),
        ...findPublishedKey(illustration),
      ]) {
        const line = await findLine(message)
        warnings.push({
          severity,
          code,
          file: 'deck.config.ts',
          line,
          message: `${key}: ${files.locate(message)}`,
        })
      }

      const { scene, input, layout } = withTagScene(slide)
      if (scene === undefined || layout === 'question') continue
      const summary = await summarizeSlide(scene, input, language)
      warnings.push(...checkSceneCaptions(slide, summary, language, { file: 'deck.config.ts' }))

      const { captions, chosenNode = 'no node' } = summary
      const source = `The captions are computed from scenes.${scene} in ${content.locales}/${language}.yaml:`
      comments.set(key, [source, ...captions.map(caption => `  ${caption}`)])
      const isStory =
        key === STORY_PLACEMENT.slide && scene === key && (input === undefined || isCaptionedExample(input))
      if (isStory && chosenNode !== STORY_PLACEMENT.node) {
        problems.push(
          `snippets/nodes.yaml: the scheduler now picks ${chosenNode}, but the story continues on ` +
            `${STORY_PLACEMENT.node}. Change the nodes, or the requests in snippets/web.yaml`,
        )
      }
    } catch (error) {
      // The mistake is in that file, not on this slide.
      if (isYamlError(error)) throw error
      const message = getErrorMessage(error)
      const line = await findLine(message)
      failures.push({ key, message: `deck.config.ts${line ? `:${line}` : ''}: ${key}: ${files.locate(message)}` })
    }
  }
  return {
    illustrations,
    comments,
    problems: [...problems, ...failures.map(({ message }) => message)],
    failures,
    warnings,
  }
}

/**
 * Turns the illustrations that an article's directives request into slide markup.
 * @param requests from the directives
 * @param article its name in messages
 * @param language of the deck; scenes fall back to English
 * @param context the rest of the deck
 * @param context.planned slides that the deck config also illustrates
 * @param context.findText reads files next to the article
 * @param context.site URL of the article's site
 */
export async function resolveArticleIllustrations(
  requests: IllustrationRequest[],
  article: string,
  language: string,
  context: { planned?: readonly SlideConfig[]; findText?: TextLookup; site?: string } = {},
): Promise<ResolvedIllustrations> {
  const illustrations = new Map<string, Illustration>()
  const failures: string[] = []
  const warnings: Problem[] = []
  const scenes = [...listSceneNames(), 'cluster-story']
  const deck = [...(context.planned ?? []), ...requests.map(({ config }) => config)]
  const errors: ArticleError[] = []
  for (const { key, line, config, inputSource } of requests) {
    if (config.scene === SCENE_BLOCK) {
      try {
        const block = await resolveSceneBlock({ key, line, config }, { article, language, findText: context.findText })
        illustrations.set(key, block.illustration)
      } catch (error) {
        if (!(error instanceof ArticleError)) throw error
        errors.push(error)
      }
      continue
    }
    if (config.task !== undefined) {
      const shown = createExerciseIllustration(config.task, language, context.site)
      if (typeof shown === 'string') failures.push(`${article}:${line}: slide: ${shown}`)
      else illustrations.set(key, shown)
      continue
    }
    if (!scenes.includes(config.scene!)) {
      const closest = closestMatch(config.scene!, scenes, { maxDistance: 4 })
      failures.push(
        `${article}:${line}: slide: unknown scene "${config.scene}". ` +
          `${closest ? `Did you mean "${closest}"?` : 'Run "podium scenes" to list them'}`,
      )
      continue
    }
    const fields = inputSource ? listYamlFields(inputSource.text, '', line + inputSource.lineOffset) : []
    const findLine = (message: string) => findFieldLine(fields, message) ?? line
    const files = await resolveSlideFiles(withCaptionsProp(config), context.findText)
    try {
      if (files.problem) throw new UserError(files.problem)
      const slide = embedRecording(limitToOwnPart(files.slide, deck), context.findText)
      const sceneLanguage = languages.find(known => known === language.slice(0, 2)) ?? 'en'
      const illustration = await createIllustration(slide, sceneLanguage)
      if (illustration) illustrations.set(key, illustration)

      const summary = await summarizeSlide(slide.scene!, slide.input, sceneLanguage)
      warnings.push(...checkSceneCaptions(slide, summary, sceneLanguage, { file: article, line }))

      for (const { severity = 'warning', code, message } of await checkScene(slide, sceneLanguage, files)) {
        const location = { file: article, line: findLine(message) }
        warnings.push({
          severity,
          code,
          ...location,
          message: `slide: scene ${config.scene}: ${files.locate(message)}`,
        })
      }
    } catch (error) {
      if (isYamlError(error)) throw error
      failures.push(
        `${article}:${findLine(getErrorMessage(error))}: slide: ` +
          `${config.scene === 'cluster-story' ? 'recording' : `scene ${config.scene}`}: ${files.locate(getErrorMessage(error))}`,
      )
    }
  }

  if (errors[0]) throw Object.assign(errors[0], { others: errors.slice(1) })
  return {
    illustrations,
    problems: failures,
    failures: failures.map(message => ({ message })),
    warnings,
  }
}

/**
 * Returns an exercise with its QR code, or a warning if its name is unknown. An inline exercise uses the slide's
 * heading as its title.
 */
function createExerciseIllustration(
  requested: NonNullable<SlideConfig['task']>,
  language: string,
  site?: string,
): Illustration | string {
  const known = readBuiltInExercises(resolveLanguage(language))
  const task = typeof requested === 'string' ? known.find(({ id }) => id === requested) : requested
  if (!task) {
    const closest = closestMatch(
      String(requested),
      known.map(({ id }) => id),
      { maxDistance: 3 },
    )
    return (
      `unknown exercise "${requested}". ` +
      `${closest ? `Did you mean "${closest}"?` : `Built-in exercises: ${known.map(({ id }) => id).join(', ')}`}`
    )
  }
  const props = {
    id: task.id,
    title: requested === task ? '' : task.title,
    story: task.story,
    goal: task.title ? task.goal : '',
    site: site ?? '',
    task: requested === task ? toPublicExercise(task) : '',
  }
  return {
    markup: renderComponentTag('PracticeTask', Object.fromEntries(Object.entries(props).filter(([, value]) => value))),
    wide: true,
    speaks: true,
  }
}

/** The fields needed to start an inline exercise from its slide. The solution is only for the presenter. */
function toPublicExercise({ solution, read, part, ...task }: Exercise): Json {
  return Object.fromEntries(Object.entries(task).filter(([, value]) => String(value) !== '')) as Json
}

function isNodeQuestion({ component, props }: SlideConfig): boolean {
  return component === 'NodeJars' && props?.tells === 'question'
}

/** @throws UserError for a mistake in nodes.yaml, which the browser that draws the nodes can't report */
async function assertValidNodes(): Promise<void> {
  const { readDefaultNodes } = await load<{ readDefaultNodes: () => unknown }>(SNIPPET_READER_FILE)
  readDefaultNodes()
}

function getErrorMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error)
}

/** Runs a scene with the input that is published. */
function summarizeSlide(scene: string, input: unknown, language: Language): ReturnType<typeof getSceneSummary> {
  return getSceneSummary(scene, stripSceneInput(scene, input), language)
}

async function checkScene(slide: SlideConfig, language: Language, files: ResolvedSlide): Promise<InputProblem[]> {
  const { scene, input, props } = withTagScene(slide)
  if (scene === undefined) return []

  const { captions, warnings } = await summarizeSlide(scene, input, language)
  return listSceneWarnings({
    warnings: [...files.warnings, ...warnings],
    stepCount: captions.length,
    captions: props?.captions,
  })
}

/** For the config. The compiler checks the directives. */
function findPublishedKey(illustration: Illustration | undefined): InputProblem[] {
  const hasKey = findSecrets(illustration?.markup ?? '').length > 0
  return hasKey ? [{ code: 'possible-secret', message: `a value ${SECRET_WARNING}` }] : []
}

async function createIllustration(slide: SlideConfig, language: Language): Promise<Illustration | undefined> {
  if (slide.scene !== undefined) {
    const props = { name: slide.scene, input: slide.input, captions: slide.props?.captions }
    // Running the scene here reports invalid input at compile time. A question slide shows only the first step.
    const { captions, cues, cuesWithScript } = await summarizeSlide(slide.scene, slide.input, language)
    const steps = { captions, cues, cuesWithScript, clicks: cues.length - 1 }
    return {
      markup: renderComponentTag('Scene', props),
      ...(slide.layout === 'question'
        ? { cues: [] }
        : { ...steps, captionCounts: [captions.length], limitsCaptions: true }),
      wide: true,
      speaks: true,
      props: { preload: false },
    }
  }
  if (slide.diagram !== undefined) {
    const drawing = findNamedDiagram(slide.diagram, language)
    if (!drawing) throw new UserError(`diagram ${slide.diagram} has not been rendered yet. Run npm run diagrams`)
    if (slide.highlight)
      return { markup: renderComponentTag('Diagram', { name: slide.diagram, highlight: slide.highlight }) }
    const steps = slide.steps ? ` :steps='${toJsonAttribute(slide.steps)}'` : ''
    const markup = `<Diagram name="${slide.diagram}"${steps}${slide.numbered ? ' numbered' : ''} />`
    const captions = slide.steps ? undefined : parseDrawing(readFileSync(drawing, 'utf8'))?.captions
    if (!captions) return { markup }
    const count = captions.steps.length + 1
    const isWritten = captions.steps.some(({ words }) => words)
    const cues = isWritten
      ? captions.steps.map(({ name, words }) => [name, words].filter(Boolean).join(' '))
      : (findTalkCaptions('Diagram', { name: slide.diagram }, language)?.slice(1, count) ?? [])
    return {
      markup,
      cues: ['', ...(slide.numbered ? [captions.answer ?? ''] : cues)],
      clicks: slide.numbered ? 1 : count - 1,
      // One more caption replaces the others in a PDF without clicks.
      captionCounts: [count, count + 1],
      limitsCaptions: true,
      wide: true,
      speaks: true,
    }
  }
  if (slide.component === undefined) return undefined
  const markup = renderComponentTag(slide.component, slide.props)
  if (isSceneTag(slide.component)) return { ...(await createIllustration(withTagScene(slide), language)), markup }
  return {
    markup,
    captionCounts: getCaptionCounts(slide),
    limitsCaptions: showsStepCaptions(slide.component),
  }
}

/** A component has a caption before its first click and one per click. A terminal has only one. */
function getCaptionCounts({ component, steps }: SlideConfig): number[] {
  if (component === 'TerminalSession') return [1]
  return steps ? [steps.length + 1] : []
}

function renderComponentTag(name: string, props: Record<string, Json | undefined> = {}): string {
  const defined = Object.entries(props).filter(([, value]) => value !== undefined)
  const attributes = defined.map(([name, value]) =>
    typeof value === 'string' && !value.includes('\n')
      ? ` ${name}="${value.replace(/&/g, '&amp;').replace(/"/g, '&quot;')}"`
      : ` :${name}='${toJsonAttribute(value)}'`,
  )
  return stripSceneProps(`<${name}${attributes.join('')} />`)
}
