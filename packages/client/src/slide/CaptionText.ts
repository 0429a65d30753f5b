import type { FunctionalComponent } from 'vue'
import { h } from 'vue'

/** A longer name may wrap, and can make a scene's caption need smaller type. In characters. */
const MAX_NAME_LENGTH = 25
const TWO_LINES_LENGTH = 130

/**
 * Renders a caption with names such as `node-2` kept on one line. Uses spans, because word joiners would break text
 * search.
 */
export const CaptionText: FunctionalComponent<{ text: string }> = ({ text }) => {
  const parts = text.split(/([^\s-]+(?:-[^\s-]+)+)/)
  const hasLongName = parts.some((part, index) => index % 2 && part.length > MAX_NAME_LENGTH)
  if (hasLongName) return h('span', { class: { 'long-caption': text.length > TWO_LINES_LENGTH } }, text)

  return parts.map((part, index) => (index % 2 ? h('span', { style: 'white-space: nowrap' }, part) : part))
}
CaptionText.props = ['text']
