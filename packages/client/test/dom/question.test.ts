import { mount } from '@vue/test-utils'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { h } from 'vue'
import { correctAnswers, readerAnswers } from '../../src/slide-viewer/answer-store.ts'
import ReaderAnswer from '../../src/slide-viewer/ReaderAnswer.vue'
import { provideSlidevClient } from '../../src/slide/client.ts'
import Question from '../../src/slidev/layouts/question.vue'

const page = { value: 4 }
provideSlidevClient({
  configs: {},
  useIsSlideActive: () => ({ value: true }),
  useNav: () => ({
    slides: { value: [] },
    isPrintMode: { value: false },
    go: vi.fn(),
    router: { resolve: () => ({ href: '' }) },
  }),
  useSlideContext: () => ({ $page: page, $frontmatter: {}, $renderContext: { value: 'slide' } }),
} as never)

/** Taps a choice on slide 4 and returns the result shown on slide 5. */
async function answer(number: number): Promise<string> {
  page.value = 4
  const slide = mount(Question, {
    slots: { default: () => [h('h1', 'Who?'), h('ul', [h('li', 'Ada'), h('li', 'Bob')])] },
  })
  await slide
    .findAll('button')
    .find(button => button.text().startsWith('abc'[number - 1]!))!
    .trigger('click')
  expect(slide.findAll('[aria-pressed=true]').map(button => button.text())).toEqual([
    expect.stringMatching(`^${'abc'[number - 1]}`),
  ])
  page.value = 5
  return mount(ReaderAnswer).text().replaceAll(/\s+/g, ' ')
}

describe('question slide', () => {
  beforeEach(() => {
    readerAnswers.clear()
    correctAnswers.clear()
  })

  it('repeats the reader’s answer if the correct one is unknown', async () => {
    expect(await answer(1)).toBe('You answered a: Ada.')
  })

  it('shows the correct answer if the scene provides it', async () => {
    correctAnswers.set(4, 'Bob')
    expect(await answer(1)).toBe('You answered a: Ada. The answer is b: Bob.')
    expect(await answer(2)).toBe('You answered b: Bob. That’s correct.')
  })

  it('shows nothing if the reader has not answered', () => {
    expect(mount(ReaderAnswer).text()).toBe('')
  })
})
