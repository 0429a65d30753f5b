import type { Paragraph, RootContent } from 'mdast'
import type { Article } from '../model/article.ts'
import type { LabelKey } from '../model/generated-labels.ts'
import type { NormalizeContext } from './article-transform.ts'
import { isLabel } from '../model/blocks.ts'
import { formatLabel } from '../model/generated-labels.ts'
import { createText, toPlainText, withData } from '../model/nodes.ts'

const LABELS: Partial<Record<string, LabelKey>> = {
  objectives: 'objectives',
  questions: 'questions',
  keypoints: 'key-points',
  prereq: 'prerequisites',
  challenge: 'exercise',
  hint: 'hint',
  solution: 'solution',
}

/** Starts each div of a lesson with its title: its own heading, or else the label that the lesson's site would add. */
export function titleLessonDivs(article: Article, { language }: NormalizeContext): Article {
  const started = new Set<number>()

  const children = article.tree.children.flatMap((block, at, blocks) => {
    const div = block.data?.divs?.at(-1)
    if (!div || started.has(div.index)) return [block]
    started.add(div.index)

    const key = LABELS[div.name]
    return markOwnTitle(block) ?? (key ? addLabel(block, blocks[at - 1], formatLabel(key, language)) : [block])
  })

  return started.size > 0 ? { ...article, tree: { ...article.tree, children } } : article
}

/** A heading in a div is bold text with an anchor by now. Without a blank line, it shares the next paragraph. */
function markOwnTitle(block: RootContent): RootContent[] | undefined {
  if (block.type === 'heading') return [block]
  if (block.type !== 'paragraph') return undefined

  const [title, separator, ...text] = block.children
  if (title?.type !== 'strong') return undefined

  if (separator?.type !== 'break') {
    const isTitle = (!separator && block.data?.anchors !== undefined) || isLabel(block)
    return isTitle ? [withData(block, { isDivTitle: true })] : undefined
  }

  return [
    withData({ ...block, children: [title] }, { isDivTitle: true }),
    withData({ ...block, children: text }, { anchors: undefined }),
  ]
}

function addLabel(block: RootContent, previous: RootContent | undefined, text: string): RootContent[] {
  const isTitled =
    previous?.type === 'heading' &&
    (previous.data?.isActivity || toPlainText(previous).toLowerCase().includes(text.toLowerCase()))
  if (isTitled) return [block]

  // With the block's position and visibility, the label is hidden whenever the block is.
  const { divs, includes, skipped, private: isPrivate } = block.data ?? {}
  const label: Paragraph = {
    type: 'paragraph',
    children: [{ type: 'strong', children: [createText(text)] }],
    position: block.position,
    data: { divs, includes, skipped, private: isPrivate, isDivTitle: true },
  }
  return [label, block]
}
