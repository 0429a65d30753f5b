<script setup lang="ts">
import type { StepDrawing } from '../src/kubernetes/view/draw/drawing-pieces.ts'
import { computed, useTemplateRef } from 'vue'
import { correctAnswers } from '../src/components/slide-viewer/answer-store.ts'
import ReaderAnswer from '../src/components/slide-viewer/ReaderAnswer.vue'
import { useIsSlideActive, useNav, useSlideContext } from '../src/components/slide/client.ts'
import { getDeckLanguage as deckLanguage } from '../src/components/slide/deck-language.ts'
import { printClicksBySlide } from '../src/components/slide/print-clicks.ts'
import { usePortrait } from '../src/components/slide/usePortrait.ts'
import { LiveCluster, PortraitCluster } from '../src/kubernetes/live/ui/lazy-components.ts'
import { useInteractiveMode } from '../src/kubernetes/live/ui/useInteractiveMode.ts'
import { VIEW_SIZE } from '../src/kubernetes/view/draw/view-size.ts'
import { findScene } from '../src/kubernetes/view/scene-registry.ts'
import SceneProblem from '../src/kubernetes/view/SceneProblem.vue'
import { useFitScale } from '../src/kubernetes/view/useFitScale.ts'
import { useSceneSteps } from '../src/kubernetes/view/useSceneSteps.ts'
import { getMessages, resolveLanguage } from '../src/locales/messages.ts'

/** Shows a scene on a slide: `<Scene name="scheduler-decision" />`. Scenes are simulated at build time. */
const props = defineProps<{
  /** Name of a file in `scenes/`, without extension. */
  name: string
  /** JSON that overrides any part of the scene's default input. */
  input?: unknown
  /** Caption language. Defaults to the deck's. */
  lang?: string
  /** The click at which the scene starts, as for `v-click`. */
  at?: string | number
}>()

const sceneOrProblem = findScene(props.name, props.input)
const scene = sceneOrProblem && 'player' in sceneOrProblem ? sceneOrProblem : undefined
const problem =
  sceneOrProblem && 'problem' in sceneOrProblem ? sceneOrProblem : { title: props.name, problem: 'input: JSON?' }

const { $frontmatter, $page, $renderContext } = useSlideContext()
/**
 * A question slide shows only the first step, with the choices instead of the caption. That step provides the correct
 * answer.
 */
const isQuestion = $frontmatter.layout === 'question'
const [first] = (scene?.props.drawings ?? []) as StepDrawing[]
if (isQuestion && first?.answer) correctAnswers.set($page.value, first.answer)

const size = isQuestion ? VIEW_SIZE : (scene?.size ?? { width: 868, height: 394 })
const box = useTemplateRef('box')
const scale = useFitScale(box, size)

const { isPrintMode, isPrintWithClicks } = useNav()
const isActive = useIsSlideActive()

const language = computed(() => props.lang ?? deckLanguage())
const { step, go } = useSceneSteps(isQuestion ? 1 : (scene?.count ?? 1), props.at)
const live = computed(
  () => !isPrintMode.value && isActive.value && ['slide', 'presenter'].includes($renderContext.value),
)
const controls = computed(() => live.value && $renderContext.value === 'slide' && !isQuestion)
/** When printing one page per slide, a few key steps summarize the scene. The slide's own page shows the first. */
const isSinglePagePrint = computed(() => isPrintMode.value && !isPrintWithClicks.value && !isQuestion)
const visibleStep = computed(() =>
  isSinglePagePrint.value && scene?.printedSteps ? scene.printedSteps[0]! : step.value,
)
if (isSinglePagePrint.value && scene?.printedSteps) printClicksBySlide.set($page.value, scene.printedSteps)
/** On a portrait phone, the live cluster doesn't fit the slide and takes the whole screen. */
const isPortrait = usePortrait(controls)
const spoken = computed(() => resolveLanguage(language.value))
const loadingText = computed(() => getMessages('loading', language.value)('cluster'))
const { activeSession, isStarting, take, leave, show, showShell } = useInteractiveMode(
  live,
  props.name,
  () => scene?.running?.[step.value] ?? undefined,
  () => ({ language: spoken.value, isTall: isPortrait.value }),
)
</script>

<template>
  <div
    v-if="scene"
    ref="box"
    class="scene-box"
    :style="{ maxWidth: `${size.width}px`, maxHeight: `${size.height}px`, aspectRatio: size.width / size.height }"
  >
    <div class="fitted" :style="{ zoom: scale }">
      <PortraitCluster
        v-if="activeSession && isPortrait"
        :key="activeSession.beginning"
        v-bind="activeSession"
        :language="language"
        @back="leave"
        @show="show"
        @shell="showShell"
      />
      <LiveCluster
        v-else-if="activeSession"
        :key="activeSession.beginning"
        v-bind="activeSession"
        :drawing="(scene.props.drawings as StepDrawing[])[step]"
        :language="language"
        @back="leave"
        @show="show"
        @shell="showShell"
      />
      <component
        :is="scene.player"
        v-else
        v-bind="scene.props"
        :step="visibleStep"
        :language="language"
        :live="live"
        :controls="controls"
        :paper="isPrintMode"
        :summary="isSinglePagePrint"
        @go="go"
        @take="take"
      >
        <!-- On a phone the footer is too small to read, so repeat the answer in the caption. -->
        <ReaderAnswer />
      </component>
      <p v-if="isStarting && !activeSession" class="starting" role="status">
        {{ loadingText }}
      </p>
    </div>
    <component :is="scene.story" v-if="isSinglePagePrint" v-bind="scene.props" :language="language" />
  </div>
  <SceneProblem v-else v-bind="problem" />
</template>

<style scoped>
/* The scene's natural size, or smaller if it doesn't fit. */
.scene-box {
  position: relative;
  width: 100%;
  height: 100%;
}

.fitted {
  position: absolute;
  top: 0;
  left: 0;
}

/* Positioned where the command line will appear. */
.starting {
  position: absolute;
  z-index: 2;
  right: 0;
  bottom: 16px;
  left: 0;
  margin: 0;
  padding: 14px 12px;
  border-radius: 8px;
  background: #2b3544;
  color: #f4f3ef;
  font: 500 16px/22px var(--font-mono);
}
</style>
