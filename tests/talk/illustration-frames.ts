import type { IllustrationFrame } from '#scenes/illustration'
import { addCaptions } from '#scenes/illustration'
import { getIllustrationName, listIllustrationFiles } from '../../packages/cli/src/illustration-files.ts'
import { findTalkCaptions } from '../../packages/cli/src/slidev/borrow-captions.ts'
import { loadDefinition } from '../../packages/kubernetes/src/reading-view/render-for-reading-view.ts'

type Props = Record<string, unknown>

const names = listIllustrationFiles().map(getIllustrationName)

export const DEFINITIONS = new Map(
  await Promise.all(names.map(async name => [name, (await loadDefinition(name))!] as const)),
)

function getViewProps(component: string, view: string): Record<string, string> {
  if (component !== 'NodeJars') return view === 'default' ? {} : { view }
  return view === 'verdicts' ? { view, tells: 'question' } : { tells: view === 'default' ? 'question' : view }
}

/** Every view of every illustration. */
export const ILLUSTRATION_VIEWS = [...DEFINITIONS].flatMap(([component, definition]) => {
  const views = typeof definition.clicks === 'number' ? { default: definition.clicks } : definition.clicks
  return Object.entries(views).map(([view, clicks]) => ({ component, props: getViewProps(component, view), clicks }))
})

/** Returns undefined for a component that isn't an illustration. */
export function getIllustrationFrames(
  component: string,
  props: Props,
  language: string,
): IllustrationFrame[] | undefined {
  return DEFINITIONS.get(component)?.draw(language, false, props)
}

/** Returns an illustration's frames with the captions that it has in the talk. */
export function getCaptionedFrames(component: string, props: Props, language: string): IllustrationFrame[] | undefined {
  const frames = getIllustrationFrames(component, props, language)
  return frames && addCaptions(frames, findTalkCaptions(component, props, language))
}
