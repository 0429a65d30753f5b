<script setup lang="ts">
import type { StreetView } from '../../talk/components/street/steps.ts'
import { computed, onMounted, shallowRef } from 'vue'
import { useIsSlideActive, useNav, useSlideContext } from '../../packages/client/src/slide/client.ts'
import { getDeckLanguage } from '../../packages/client/src/slide/deck-language.ts'
import { useCaptions } from '../../packages/client/src/slide/useCaptions.ts'
import { usePortrait } from '../../packages/client/src/slide/usePortrait.ts'
import { useSinglePagePrint } from '../../packages/client/src/slide/useSinglePagePrint.ts'
import { useSteps } from '../../packages/client/src/slide/useSteps.ts'
import { getClusterPageUrl, hasClusterPage } from '../../packages/live/src/ui/cluster-page-url.ts'
import { needsSecondLine } from '../../packages/scenes/src/illustration/frame-parts.ts'
import SteppedIllustration from '../../packages/scenes/src/illustration/SteppedIllustration.vue'
import { drawNightQuestion } from '../../talk/components/illustrations/night-question.ts'
import { getExercisesLabel, getStreetLabels } from '../../talk/components/street/labels.ts'
import { getStreetCaption, neighbours, STREET_STEPS } from '../../talk/components/street/steps.ts'
import { StreetPicture } from '../../talk/components/street/StreetPicture.ts'

/**
 * The street where the talk's night story takes place, with eight windows, a clock and four machines: `<Street
 * view="answer" />`.
 */
const props = withDefaults(defineProps<{ view?: StreetView }>(), { view: 'question' })

const words = getStreetLabels(getDeckLanguage())
const captions = useCaptions(`Street/${props.view}`)
const isQuestion = props.view === 'question'
const viewMoments = STREET_STEPS[props.view]
const clicks = useSteps(isQuestion ? 0 : viewMoments.length - 1)
const isSinglePagePrint = useSinglePagePrint()
/** On a single printed page, the answer has all its windows lit. */
const step = computed(() => (isSinglePagePrint.value && props.view === 'answer' ? neighbours.length : clicks.value))
const lit = computed(() => viewMoments[step.value]!.lit)

const { $renderContext } = useSlideContext()
const { isPrintMode } = useNav()
const isActive = useIsSlideActive()
const isLive = computed(
  () => !isPrintMode.value && isActive.value && ['slide', 'presenter'].includes($renderContext.value),
)
/** On a portrait phone, the caption moves below the slide. */
const isBelow = usePortrait(computed(() => !isQuestion && isLive.value && $renderContext.value === 'slide'))

/** Link to the site's exercises. A PDF is printed from a local server, so it needs the site's public URL. */
const exercisesLink = shallowRef<{ url: string; href: string }>()
onMounted(() => {
  const siteUrl: string | undefined = import.meta.env.VITE_PODIUM_SITE
  if (!hasClusterPage() || (isPrintMode.value ? !siteUrl : !location.protocol.startsWith('http'))) return
  const { host, pathname, href } = isPrintMode.value ? new URL('play/', siteUrl) : new URL(getClusterPageUrl(''))
  exercisesLink.value = {
    url: host + pathname.replace(/\/$/, ''),
    href: new URL(`${getDeckLanguage()}.html#tasks`, href).href,
  }
})
</script>

<template>
  <SteppedIllustration v-if="isQuestion" name="Street/question" :frames="drawNightQuestion(getDeckLanguage())" />
  <div
    v-else
    class="street takes-height"
    :class="[view, { 'live': isLive, 'long-captions': captions?.some(needsSecondLine) }]"
  >
    <ol v-if="lit" class="sr-only">
      <li v-for="at of lit" :key="at">{{ words.names[at - 1] }}: {{ words.actions[at - 1] }}</li>
    </ol>
    <StreetPicture :view :step :language="getDeckLanguage()" />
    <Teleport to="body" :disabled="!isBelow">
      <p class="street-caption step-caption" :class="{ 'below view-caption': isBelow }" aria-live="polite">
        {{ getStreetCaption(view, step, captions) }}
        <component
          :is="exercisesLink ? 'a' : 'span'"
          v-if="view === 'morning' && step > 0"
          class="exercises"
          :href="exercisesLink?.href"
        >
          {{ getExercisesLabel(getDeckLanguage(), exercisesLink?.url, isPrintMode) }}
        </component>
      </p>
    </Teleport>
  </div>
</template>

<style src="../../talk/components/street/street.css"></style>
