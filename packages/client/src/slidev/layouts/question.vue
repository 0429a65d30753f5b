<script setup lang="ts">
import type { FunctionalComponent, VNode, VNodeArrayChildren } from 'vue'
import { computed, h, isVNode, mergeProps, Teleport } from 'vue'
import { preventHyphenBreaks } from '../../locales/prevent-hyphen-breaks.ts'
import { correctAnswers, getChoiceLetter, readerAnswers } from '../../slide-viewer/answer-store.ts'
import { useIsSlideActive, useNav, useSlideContext } from '../../slide/client.ts'
import SlideFrame from '../../slide/SlideFrame.vue'
import { splitTitle } from '../../slide/split-title.ts'
import { useAnswerClick } from '../../slide/useAnswerClick.ts'
import { useItemClicks } from '../../slide/useItemClicks.ts'
import { usePortrait } from '../../slide/usePortrait.ts'
import { useSinglePagePrint } from '../../slide/useSinglePagePrint.ts'
import { getChildren, getText } from '../../slide/vnodes.ts'

/**
 * A question for the audience, shown before the slide that answers it. The title is the question and the list holds the
 * choices, which readers can tap.
 */
defineOptions({ inheritAttrs: false })

const slots = defineSlots<{ default?: () => VNode[]; picture?: () => VNode[] }>()
const { $frontmatter, $page, $renderContext } = useSlideContext()
const { isPrintMode } = useNav()
const isActive = useIsSlideActive()
/** On a portrait phone, the choices move below the slide and become large touch targets. */
const isBelow = usePortrait(computed(() => isActive.value && !isPrintMode.value && $renderContext.value === 'slide'))

/** In print, the correct choice is ticked if the slide's scene provides it. */
const isSinglePagePrint = useSinglePagePrint()

const { getItemProps } = useItemClicks()
/** A quiz in an outline shows its answer, and the text below its choices, on a click. */
const answerState = useAnswerClick()

/** The compiler puts a choice's own letter in an element. On a hand-written slide, it is text. */
function removeLetter(item: VNode): VNodeArrayChildren {
  const [first, ...rest] = getChildren(item)
  if (typeof first === 'string') return [first.replace(/^\s*\S+\s/, ''), ...rest]
  return isVNode(first) && first.props?.class === 'list-marker' ? rest : [first, ...rest]
}

const Question: FunctionalComponent = () => {
  const { title, rest } = splitTitle(slots.default?.())
  const lists = rest.filter(({ type }) => type === 'ul' || type === 'ol')
  const items = lists
    .flatMap(({ children }) => (Array.isArray(children) ? children : []))
    .filter(isVNode)
    .filter(({ type }) => type === 'li')
  const choices = items.map(item => getText(item).trim())
  /** Choices that start with a letter label get the standard one instead. */
  const hasLetters = choices.every(
    (choice, index) => /^\(?([a-h])[).:]\s/i.exec(choice)?.[1]?.toLowerCase() === 'abcdefgh'[index],
  )
  const choose = (chosen: number) => readerAnswers.set($page.value, { choices, chosen })
  const rightChoices: number[] = $frontmatter.rightChoices ?? []
  const isRight = (index: number) =>
    answerState.value === 'shown'
      ? rightChoices.includes(index)
      : isSinglePagePrint.value && correctAnswers.get($page.value) === choices[index]
  const explanation = $frontmatter.revealsAnswer ? rest.slice(rest.indexOf(lists[0]!) + 1) : []
  /** The PowerPoint export adds a slide on which a quiz's answer is ticked. */
  const isAnswer = (index: number) =>
    ($renderContext.value !== 'slide' || isPrintMode.value) && rightChoices.includes(index) ? '' : undefined
  return h(
    SlideFrame,
    {
      'layout': 'question',
      'revealsItems': false,
      'data-answer': answerState.value,
      'class': { 'illustrated': slots.picture, 'has-prompt': $frontmatter.prompt },
      ...(slots.picture ? {} : items.length > 0 ? { main: 'tint' } : { surface: 'field' }),
    },
    {
      default: () => [...title, ...rest.filter(node => !lists.includes(node) && !explanation.includes(node))],
      aside: () => [
        slots.picture?.(),
        h(Teleport, { to: 'body', disabled: !isBelow.value }, [
          h(
            'ol',
            { class: ['choices', { below: isBelow.value }] },
            items.map((item, index) =>
              h(
                'li',
                mergeProps(getItemProps(index), {
                  'key': index,
                  'class': { right: isRight(index) },
                  'data-right': isAnswer(index),
                }),
                h(
                  'button',
                  {
                    'type': 'button',
                    'aria-pressed': readerAnswers.get($page.value)?.chosen === index,
                    'onClick': () => choose(index),
                  },
                  [
                    h('b', getChoiceLetter(index)),
                    h('span', preventHyphenBreaks(h('span', hasLetters ? removeLetter(item) : getChildren(item)))),
                    isRight(index) && h('span', { class: 'tick' }, '✓'),
                  ],
                ),
              ),
            ),
          ),
        ]),
        explanation.length > 0 && h('div', { class: 'quiz-answer' }, explanation.map(preventHyphenBreaks)),
      ],
    },
  )
}
</script>

<template>
  <Question />
</template>
