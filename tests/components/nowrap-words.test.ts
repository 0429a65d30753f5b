import { mount } from '@vue/test-utils'
import { describe, expect, it } from 'vitest'
import { h } from 'vue'
import { preventHyphenBreaks } from '../../src/components/slide-viewer/prevent-hyphen-breaks.ts'

function renderParagraph(...children: Parameters<typeof h>[2][]) {
  return mount({ render: () => preventHyphenBreaks(h('p', { class: 'text' }, children as string[])) }).html()
}

describe('short hyphenated words', () => {
  it('stay on one line without affecting other words', () => {
    expect(renderParagraph('It asks CRI-O, not kube-proxy.')).toBe(
      '<p class="text">It asks <span class="whole">CRI-O</span>, not kube-proxy.</p>',
    )
  })

  it('are wrapped inside emphasis but not inside code', () => {
    expect(renderParagraph(h('em', 'through CRI-O'), h('code', 'cri-o'))).toBe(
      '<p class="text"><em>through <span class="whole">CRI-O</span></em><code>cri-o</code></p>',
    )
  })
})
