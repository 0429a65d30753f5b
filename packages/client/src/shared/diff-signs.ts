import type { ShikiTransformer } from 'shiki'
import { DIFF_FLAG } from '#compiler/typography'

const SIGN_LENGTH = 2
const LINE_CLASSES: Record<string, string> = { '+': 'added', '-': 'removed' }

/** The signs of each block that is being highlighted. */
const signsByBlock = new WeakMap<object, string[]>()

/**
 * Highlights a diff in the language of its code. Shiki's `transformerNotationDiff` only adds classes, so its signs would
 * be missing from copied text and from PowerPoint.
 */
export const diffSignsTransformer: ShikiTransformer = {
  name: 'podium:diff-signs',
  preprocess(code, { meta }) {
    if (!meta?.__raw?.split(' ').includes(DIFF_FLAG)) return undefined

    const lines = code.split('\n')
    const signs = lines.map(line => line.slice(0, SIGN_LENGTH).padEnd(SIGN_LENGTH))
    signsByBlock.set(this.meta, signs)
    return lines.map(line => line.slice(SIGN_LENGTH)).join('\n')
  },
  line(node, number) {
    const sign = signsByBlock.get(this.meta)?.[number - 1]
    if (sign === undefined) return

    const lineClass = LINE_CLASSES[sign.trim()]
    if (lineClass) this.addClassToHast(node, lineClass)
    node.children.unshift({
      type: 'element',
      tagName: 'span',
      properties: { class: 'sign' },
      children: [{ type: 'text', value: sign }],
    })
  },
}
