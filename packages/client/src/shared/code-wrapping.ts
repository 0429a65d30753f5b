import type { ElementContent } from 'hast'
import type { ShikiTransformer } from 'shiki'
import { getHangingIndent } from '#compiler/typography'

/** Shorter paths fit on one line and are never broken. */
const MIN_BREAKABLE_PATH_LENGTH = 24
const RE_LONG_PATH = new RegExp(`\\S{${MIN_BREAKABLE_PATH_LENGTH},}`)

const RE_OPTION = /((?<![\w-])--?\w[\w-]*)/

/** Prevents line breaks after the hyphens of command-line options. */
export const nowrapOptionsTransformer: ShikiTransformer = {
  name: 'podium:keep-options',
  span(node) {
    node.children = node.children.flatMap((child): ElementContent[] => {
      if (child.type !== 'text') return [child]
      // `split` puts the captured options at odd indexes.
      return child.value.split(RE_OPTION).flatMap((value, i): ElementContent[] => {
        const text = { type: 'text' as const, value }
        return value === ''
          ? []
          : [
              i % 2
                ? { type: 'element', tagName: 'span', properties: { style: 'white-space: nowrap' }, children: [text] }
                : text,
            ]
      })
    })
  },
}

/** Lets a long path or URL break after a slash instead of mid-word. Uses `<wbr>`, so copied code is unchanged. */
export const breakPathsTransformer: ShikiTransformer = {
  name: 'podium:break-paths',
  span(node) {
    node.children = node.children.flatMap((child): ElementContent[] => {
      if (child.type !== 'text' || !RE_LONG_PATH.test(child.value) || !child.value.includes('/')) return [child]
      return child.value
        .split(/(?<=\w\/)\b/)
        .flatMap((value, i): ElementContent[] => [
          ...(i > 0 ? [{ type: 'element' as const, tagName: 'wbr', properties: {}, children: [] }] : []),
          { type: 'text', value },
        ])
    })
  },
}

/** Shorter lines never wrap on a slide. */
const MIN_WRAPPED_LINE_LENGTH = 36

/** Gives wrapped lines a hanging indent. */
export const hangingIndentTransformer: ShikiTransformer = {
  name: 'podium:hang-lines',
  line(node, number) {
    const line = this.source.split('\n')[number - 1] ?? ''
    if (line.length > MIN_WRAPPED_LINE_LENGTH) node.properties.style = `--hang: ${getHangingIndent(line)}ch`
  },
}
