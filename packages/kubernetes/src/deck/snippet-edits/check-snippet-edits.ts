import type { Problem } from '#cli/log'
import type { Slide } from '#compiler'
import type { SlideConfig } from '#compiler/config'
import type { SnippetEdit } from './list-snippet-edits.ts'
import { resolveProjectPath } from '#base/paths'
import { readUtf8File } from '#base/text'
import { isYamlError } from '#base/yaml'
import { getPageCounter } from '#client/text'
import { SCENE_BLOCK, toPlainText } from '#compiler'
import { parseSnippet } from '#components/input'
import { withTagScene } from '#components/tags'
import { listDeploymentEdits, listNodeEdits } from './list-snippet-edits.ts'
import { FIXED_VALUES } from './story-values.ts'

/** `readers` are the pictures that show an edit. */
const SNIPPETS = [
  {
    file: 'snippets/web.yaml',
    readers: ['MarkedFile/web.yaml', 'NodeJars/question', 'scheduler-decision'],
    listEdits: listDeploymentEdits,
  },
  { file: 'snippets/nodes.yaml', readers: ['NodeJars/question', 'scheduler-decision'], listEdits: listNodeEdits },
]

interface StorySlide {
  /** Its number in the footer, and its ID. */
  label: string
  picture: string
  text: string
}

function getPictureName(config: SlideConfig): string {
  const { scene, diagram, component, props } = withTagScene(config)
  const variant = props?.tells ?? props?.of
  return scene ?? diagram ?? (variant ? `${component}/${variant}` : (component ?? ''))
}

function hasOwnExample(config: SlideConfig): boolean {
  const { scene, input, component } = withTagScene(config)
  const hasOwnInput = Object.keys(input ?? {}).some(key => ['pod', 'nodes', 'writes'].includes(key))
  return hasOwnInput || scene === SCENE_BLOCK || scene === 'cluster-story' || component === 'TerminalSession'
}

/** A scene's cues are left out, because it computes them. */
function getWrittenText({ title, body, slots, notes, props, cues, config }: Slide): string {
  const blocks = [title, body, notes, ...slots.map(({ nodes }) => nodes)].map(nodes => toPlainText(nodes))
  return [blocks, props.captions ?? [], withTagScene(config).scene ? [] : cues].flat().join('\n')
}

function listStorySlides(slides: readonly Slide[]): StorySlide[] {
  const layouts = slides.map(({ layout }) => layout)

  return slides.flatMap((slide, index) => {
    if (hasOwnExample(slide.config)) return []

    const label = `${getPageCounter(layouts, index + 1).number} (${slide.alias})`
    return { label, picture: getPictureName(slide.config), text: getWrittenText(slide) }
  })
}

/** A slide can show a file that isn't valid YAML. The scenes that need its values report that. */
function readSnippet(file: string): unknown {
  const path = resolveProjectPath(file)
  try {
    return parseSnippet(path, readUtf8File(path))
  } catch (error) {
    if (isYamlError(error)) return undefined
    throw error
  }
}

function describeContradiction(edit: SnippetEdit, slides: readonly StorySlide[]): string | undefined {
  const outdated = slides.filter(({ picture, text }) => edit.isContradictedBy(FIXED_VALUES[picture] ?? {}, text))
  if (outdated.length === 0) return undefined

  const labels = outdated.map(({ label }) => label).join(', ')
  return `${edit.description}, but these slides or their notes still assume the old value: ${labels}`
}

/** Returns a notice for each file in snippets/ with an edit that some slides show and others contradict. */
export function checkSnippetEdits(deck: readonly Slide[]): Problem[] {
  const isShown = (picture: string) =>
    deck.some(({ config }) => getPictureName(config) === picture && !hasOwnExample(config))

  return SNIPPETS.filter(({ readers }) => readers.some(isShown)).flatMap(({ file, listEdits }): Problem[] => {
    const edits = listEdits(readSnippet(file))
    const slides = edits.length > 0 ? listStorySlides(deck) : []
    const message = edits.flatMap(edit => describeContradiction(edit, slides) ?? []).join('; ')

    return message ? [{ severity: 'notice', code: 'snippet-edited', file, message }] : []
  })
}
