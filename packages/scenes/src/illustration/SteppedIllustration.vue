<script setup lang="ts">
import type { FeedbackByChoice } from '#client/pictures'
import type { IllustrationFrame } from './frame-parts.ts'
import { computed, shallowRef, useTemplateRef, watch } from 'vue'
import { SlideFooter, SlideFrame, useExtraPrintPages } from '#client/frame'
import { listPrintedSteps } from '#client/pictures'
import {
  CaptionText,
  findOnlyPrintedStep,
  printClicksBySlide,
  useActor,
  useCaptions,
  useIsSlideActive,
  useNav,
  usePortrait,
  useSinglePagePrint,
  useSlideContext,
  useSteps,
} from '#client/slide'
import { ChapterLocator } from './ChapterLocator.ts'
import { addCaptions, needsSecondLine } from './frame-parts.ts'
import { IllustrationSvg } from './IllustrationSvg.ts'
import { useChoiceFeedback } from './useChoiceFeedback.ts'

/** An illustration that advances one step per click, with a caption below it. */
const props = defineProps<{
  /** The key of its captions in the talk. See `useCaptions`. */
  name: string
  frames: readonly IllustrationFrame[]
  /** The click at which it starts. */
  at?: string | number
  /** Returns the replies to the parts that have a `choice`. */
  loadFeedback?: () => Promise<FeedbackByChoice>
}>()

const { $frontmatter, $page, $renderContext } = useSlideContext()
const { isPrintMode } = useNav()
const isActive = useIsSlideActive()
const isWhole = useSinglePagePrint()
const live = computed(() => isActive.value && !isPrintMode.value && $renderContext.value === 'slide')

const captions = useCaptions(props.name)
const steps = computed(() => addCaptions(props.frames, captions.value))
const hasLongCaptions = computed(() => steps.value.some(({ caption }) => needsSecondLine(caption)))

const onlyStep = findOnlyPrintedStep(steps.value, $frontmatter.keyStep)
/** When a slide prints as one page, it shows the first of these steps, and the others follow on extra pages. */
const printedFrames = onlyStep === undefined ? listPrintedSteps(steps.value) : [steps.value[onlyStep]!]
const first = printedFrames[0]!
const others = printedFrames.slice(1)
if (isWhole.value && (others.length > 0 || onlyStep !== undefined))
  printClicksBySlide.set(
    $page.value,
    printedFrames.map(printed => steps.value.indexOf(printed)),
  )
const figure = useTemplateRef<HTMLElement>('here')
const pages = useExtraPrintPages(figure, isWhole.value ? others.map((_, at) => `picture-${at + 2}`) : [])
/** A custom slide may have its title only in its heading. */
const title = computed(
  () => $frontmatter.title ?? figure.value?.closest('.slidev-layout')?.querySelector('h1')?.textContent,
)

const step = useSteps(steps.value.length - 1, props.at)
const frame = computed(() => (isWhole.value ? first : steps.value[step.value]!))
const before = shallowRef<IllustrationFrame>()
watch(step, (now, last) => (before.value = live.value && now === last + 1 ? steps.value[last] : undefined), {
  flush: 'sync',
})

function playOpening(isLive: boolean): void {
  const { playsOnOpen, parts } = frame.value
  before.value = isLive && playsOnOpen ? { parts: parts.filter(({ turn }) => turn === undefined) } : undefined
}
watch(live, playOpening, { immediate: true })

/** On a chapter's first slide, the title is on a band, with a locator if the chapter is about a component. */
const opener = Boolean($frontmatter.opensChapter)
const actor = useActor()

const feedback = useChoiceFeedback(figure, { isLive: live, step, load: props.loadFeedback })
const caption = computed(() => feedback.value?.text ?? frame.value.caption)

const isBelow = usePortrait(computed(() => live.value && caption.value !== undefined))
</script>

<template>
  <figure ref="here" class="step-picture takes-height" :class="{ opener, live, 'long-captions': hasLongCaptions }">
    <ChapterLocator v-if="opener && actor" :actor />
    <IllustrationSvg :frame="frame" :before="before" />
    <Teleport v-if="caption" to="body" :disabled="!isBelow">
      <figcaption
        class="illustration-caption step-caption"
        :class="{ 'below view-caption': isBelow }"
        :aria-live="live ? 'polite' : undefined"
      >
        <CaptionText :text="caption" />
        <slot name="after-caption" />
      </figcaption>
    </Teleport>
    <slot :step />
  </figure>
  <Teleport v-for="(page, nth) of pages" :key="page.id" :to="page">
    <SlideFrame layout="picture">
      <h1>{{ title }}</h1>
      <template #aside>
        <figure class="step-picture takes-height" :class="{ opener, 'long-captions': hasLongCaptions }">
          <ChapterLocator v-if="opener && actor" :actor />
          <IllustrationSvg :frame="others[nth]!" />
          <figcaption v-if="others[nth]!.caption" class="illustration-caption step-caption">
            <CaptionText :text="others[nth]!.caption!" />
          </figcaption>
        </figure>
      </template>
    </SlideFrame>
    <SlideFooter :clicks="steps.indexOf(others[nth]!)" />
  </Teleport>
</template>

<style src="./illustration.css"></style>

<style src="../../../client/src/styles/picture-choices.css"></style>
