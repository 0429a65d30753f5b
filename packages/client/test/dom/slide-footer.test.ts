import { mount } from '@vue/test-utils'
import { expect, it, onTestFinished } from 'vitest'
import { ref } from 'vue'
import { provideSlidevClient } from '../../src/slide/client.ts'
import { printClicksBySlide } from '../../src/slide/print-clicks.ts'
import SlideFooter from '../../src/slide/SlideFooter.vue'

/** Prints some clicks of a slide that has five, and returns each page's footer. */
function printFooters(printedClicks: number[]): string[] {
  provideSlidevClient({
    configs: {},
    useNav: () => ({ slides: ref([{ no: 1, meta: {} }]), isPrintMode: ref(true), isPrintWithClicks: ref(false) }),
    useSlideContext: () => ({
      $clicksContext: { total: 5 },
      $page: ref(1),
      $frontmatter: {},
      $renderContext: ref('print'),
    }),
  } as never)
  printClicksBySlide.set(1, printedClicks)
  onTestFinished(() => printClicksBySlide.clear())

  return printedClicks.map(clicks => mount(SlideFooter, { props: { clicks } }).get('.footer-page').text())
}

it('gives a printed step the number that it has on screen', () => {
  expect(printFooters([0, 3, 4])).toEqual(['step 1 of 6 · 1', 'step 4 of 6 · 1', 'step 5 of 6 · 1'])
})

it('numbers no step on a slide’s only page', () => {
  expect(printFooters([3])).toEqual(['1'])
})
