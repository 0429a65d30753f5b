import type { RootContent } from 'mdast'
import type { ImageBlock } from '../../model/blocks.ts'
import { toPlainText } from '../../model/nodes.ts'
import { columns } from '../../text/measure/geometry.ts'

/** How many choices fit below a question, and their length in characters. */
const CHOICE_LIMITS = { most: 5, longest: 70 }

/** Whether a figure is a list of short answers. */
export function isChoiceList(figure: RootContent): boolean {
  return (
    figure.type === 'list' &&
    figure.children.length <= CHOICE_LIMITS.most &&
    figure.children.every(item => toPlainText(item).length <= CHOICE_LIMITS.longest)
  )
}

/** Whether an image needs the full slide width, with its text above it. */
export function isPanorama({ children: [{ data }] }: ImageBlock): boolean {
  // A diagram's labels shrink with its width.
  if (data?.drawing) return (data.width ?? 0) > columns.picture
  return (data?.width ?? 1) / (data?.height ?? 1) > 1.9
}
