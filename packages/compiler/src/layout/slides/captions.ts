import type { List, ListItem, RootContent } from 'mdast'
import { isCaptionList, isImageBlock } from '../../model/blocks.ts'
import { toPlainText } from '../../model/nodes.ts'

/** Returns the caption list right below a block, if the block is a drawing. */
export function findDrawingCaptions(block: RootContent, next: RootContent | undefined): List | undefined {
  const isDrawing = isImageBlock(block) && block.children[0].data?.svgDrawing && !block.data?.skipped
  return isDrawing && next && isCaptionList(next) && !next.data?.follows ? next : undefined
}

/** Returns a caption list without the presenter's cues. */
export function removeCues(list: List): List {
  const children = list.children.map(item => ({
    ...item,
    children: item.children.filter(({ type }) => type !== 'list'),
  }))
  return { ...list, children }
}

function joinText({ children }: ListItem, isNested: boolean): string {
  const parts = children.filter(({ type }) => (type === 'list') === isNested)
  return parts
    .flatMap((part): RootContent[] => (part.type === 'list' ? part.children : [part]))
    .map(part =>
      toPlainText(part)
        .replace(/[\n ]+/g, ' ')
        .trim(),
    )
    .join(' ')
}

export function readCaptions(list: List): string[] {
  return list.children.map(item => joinText(item, false))
}

/** A nested item is the presenter's cue. A click without one has its caption as its cue. */
export function readCaptionCues(list: List, replacedCaptions: Record<string, string> = {}): string[] {
  const replaced = new Map(Object.entries(replacedCaptions))
  const captions = readCaptions(list).map(caption => replaced.get(caption) ?? caption)
  return list.children.map((item, step) => joinText(item, true) || (step > 0 ? captions[step]! : ''))
}
