import type { RootContent } from 'mdast'
import type { ImageBlock } from '../markdown/blocks.ts'
import { toPlainText } from '../markdown/nodes.ts'
import { columns } from '../measure/geometry.ts'

/** The longest line, in characters, that fits next to text. */
const NARROW_CODE = 42
/** Line counts for code next to text. One or two lines would look lost there. */
const BESIDE_TEXT = { least: 4, most: 12 }

/** An image wider than this ratio is larger below one line of text (`ONE_LINE` characters) than next to it. */
const WIDE_ASPECT_RATIO = 1.6
const ONE_LINE = 90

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

/** Whether text goes next to the image. A single line goes above a wide image instead. */
export function hasTextBeside({ children: [{ data }] }: ImageBlock, lead: RootContent[]): boolean {
  const content = toPlainText(lead)
  const isWide = !data?.drawing && (data?.width ?? 1) / (data?.height ?? 1) > WIDE_ASPECT_RATIO
  return content.length > (isWide ? ONE_LINE : 0)
}

export function isNarrowCode(code: string): boolean {
  const lines = code.split('\n')
  return (
    lines.length >= BESIDE_TEXT.least &&
    lines.length <= BESIDE_TEXT.most &&
    lines.every(line => line.length <= NARROW_CODE)
  )
}

/** Whether the text is more than a one-line introduction to the code. */
export function isExplanation(lead: RootContent[]): boolean {
  const content = toPlainText(lead)
  return content.length > 60 && !/[:：]$/.test(content)
}
