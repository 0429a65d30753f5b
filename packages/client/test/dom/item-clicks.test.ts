import { mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { h, nextTick, ref } from 'vue'
import { provideSlidevClient } from '../../src/slide/client.ts'
import Bullets from '../../src/slidev/layouts/bullets.vue'
import PictureText from '../../src/slidev/layouts/picture-text.vue'
import Question from '../../src/slidev/layouts/question.vue'
import Stack from '../../src/slidev/layouts/stack.vue'

const clicks = ref(0)
const frontmatter: Record<string, unknown> = {}
const isPrintMode = ref(false)
provideSlidevClient({
  configs: {},
  useIsSlideActive: () => ({ value: true }),
  useNav: () => ({
    slides: { value: [] },
    isPrintMode,
    isPrintWithClicks: { value: false },
    router: { resolve: () => ({ href: '' }) },
  }),
  useSlideContext: () => ({
    $page: { value: 4 },
    $frontmatter: frontmatter,
    $renderContext: { value: 'slide' },
    $clicksContext: {
      calculateSince: () => ({
        currentOffset: {
          get value() {
            return clicks.value - 1
          },
        },
      }),
      register: vi.fn(),
      unregister: vi.fn(),
    },
  }),
} as never)

const slots = { default: () => [h('h1', 'Who?'), h('ul', [h('li', 'Ada'), h('li', 'Bob')])] }
function getHiddenItems(slide: ReturnType<typeof mount>) {
  return slide.findAll('li.waiting').map(item => item.text().replace(/^[a-z](?=[A-Z])/, ''))
}

it.each([
  ['a list', Bullets],
  ['the answers to a question', Question],
])('%s: reveals one item per click, and all in print', async (_, layout) => {
  clicks.value = 0
  expect(getHiddenItems(mount(layout, { slots }))).toEqual([])
  frontmatter.itemClicks = 2
  const slide = mount(layout, { slots })
  await nextTick()
  expect(getHiddenItems(slide)).toEqual(['Ada', 'Bob'])
  clicks.value = 1
  await nextTick()
  expect(getHiddenItems(slide)).toEqual(['Bob'])
  clicks.value = 0
  isPrintMode.value = true
  await nextTick()
  expect(getHiddenItems(slide)).toEqual([])
  isPrintMode.value = false
  delete frontmatter.itemClicks
})

it('reveals the items of a list below the title, beside an image', async () => {
  clicks.value = 1
  Object.assign(frontmatter, { itemClicks: 2, caption: 1 })
  const slide = mount(PictureText, { slots })
  await nextTick()
  delete frontmatter.itemClicks
  delete frontmatter.caption
  expect(getHiddenItems(slide)).toEqual(['Bob'])
})

it('reveals the blocks after each pause on a click, and all in print', async () => {
  clicks.value = 0
  frontmatter.blockClicks = [1, 3]
  const slide = mount(Stack, { slots: { default: () => [h('h1', 'Who?'), ...[...'abcd'].map(text => h('p', text))] } })
  const getHiddenText = async () => {
    await nextTick()
    return slide
      .findAll('.pending-block')
      .map(block => block.text())
      .join('')
  }
  expect(await getHiddenText()).toBe('bcd')
  clicks.value = 1
  expect(await getHiddenText()).toBe('d')
  isPrintMode.value = true
  expect(await getHiddenText()).toBe('')
  isPrintMode.value = false
  delete frontmatter.blockClicks
})
