import type { FunctionalComponent } from 'vue'
import { h } from 'vue'

/**
 * Renders a caption with names such as `node-2` kept on one line. Uses spans, because word joiners would break text
 * search.
 */
export const CaptionText: FunctionalComponent<{ text: string }> = ({ text }) =>
  text
    .split(/([^\s-]+(?:-[^\s-]+)+)/)
    .map((part, index) => (index % 2 ? h('span', { style: 'white-space: nowrap' }, part) : part))
CaptionText.props = ['text']
