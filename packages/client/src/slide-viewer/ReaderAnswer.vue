<script setup lang="ts">
import { computed } from 'vue'
import { useSlideContext } from '../slide/client.ts'
import { useMessages } from '../slide/useMessages.ts'
import { correctAnswers, getChoiceLetter, readerAnswers } from './answer-store.ts'

/** Shows the reader's answer to the previous slide's question, and the correct one if its scene provides it. */
const { $page } = useSlideContext()

const t = useMessages('reader.answer')

const readerAnswer = computed(() => readerAnswers.get($page.value - 1))
/** -1 if unknown. */
const correctIndex = computed(
  () => readerAnswer.value?.choices.indexOf(correctAnswers.get($page.value - 1) ?? '') ?? -1,
)
const isCorrect = computed(() => readerAnswer.value?.chosen === correctIndex.value)
/** Formats a choice, such as `2: The page, as before`. */
const formatChoice = (at: number) =>
  t('choice', { letter: getChoiceLetter(at), text: readerAnswer.value!.choices[at]! })
</script>

<template>
  <span v-if="readerAnswer" class="reader-answer">
    <svg v-if="correctIndex >= 0" viewBox="0 0 24 24" aria-hidden="true">
      <path :d="isCorrect ? 'M4 13l5.5 5.5L20 6.5' : 'M6 6l12 12M18 6L6 18'" />
    </svg>
    {{ t('your-answer') }} <b>{{ formatChoice(readerAnswer.chosen) }}</b>.
    <template v-if="isCorrect">{{ t('correct') }}</template>
    <template v-else-if="correctIndex >= 0"
      >{{ t('correct-answer') }} <b>{{ formatChoice(correctIndex) }}</b>.</template
    >
  </span>
</template>

<style>
.reader-answer svg {
  display: inline-block;
  width: 18px;
  height: 18px;
  margin-inline-end: 4px;
  vertical-align: -3px;
  fill: none;
  stroke: currentColor;
  stroke-width: 3.5;
  stroke-linecap: round;
  stroke-linejoin: round;
}
</style>
