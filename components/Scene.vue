<script setup lang="ts">
import type { StepDrawing } from '../packages/scenes/src/draw/drawing-pieces.ts'
import type { ControlledScene, PlayedScene, SceneId } from '../packages/scenes/src/player/scene-registry.ts'
import { computed, shallowRef, useTemplateRef, watchEffect } from 'vue'
import { getMessages, resolveLanguage } from '../packages/client/src/locales/messages.ts'
import { LOADING_CLASS } from '../packages/client/src/shared/slidev-internals.ts'
import { correctAnswers } from '../packages/client/src/slide-viewer/answer-store.ts'
import ReaderAnswer from '../packages/client/src/slide-viewer/ReaderAnswer.vue'
import { useIsSlideActive, useNav, useSlideContext } from '../packages/client/src/slide/client.ts'
import { getDeckLanguage } from '../packages/client/src/slide/deck-language.ts'
import { findOnlyPrintedStep } from '../packages/client/src/slide/find-only-printed-step.ts'
import { parseCaptions } from '../packages/client/src/slide/parse-captions.ts'
import { printClicksBySlide } from '../packages/client/src/slide/print-clicks.ts'
import { usePortrait } from '../packages/client/src/slide/usePortrait.ts'
import { LiveCluster, PortraitCluster } from '../packages/live/src/ui/lazy-components.ts'
import { startTypeAhead } from '../packages/live/src/ui/type-ahead.ts'
import { useInteractiveMode } from '../packages/live/src/ui/useInteractiveMode.ts'
import { SCENE_SIZE, VIEW_SIZE } from '../packages/scenes/src/draw/view-size.ts'
import { markOwnCaptions } from '../packages/scenes/src/frames/mark-own-captions.ts'
import { getMaxSteps, isReactiveScene } from '../packages/scenes/src/frames/reactive-scenes.ts'
import { replaceCaptions } from '../packages/scenes/src/frames/replace-captions.ts'
import { browserSimulator, findScene } from '../packages/scenes/src/player/scene-registry.ts'
import SceneProblem from '../packages/scenes/src/player/SceneProblem.vue'
import { useFitScale } from '../packages/scenes/src/player/useFitScale.ts'
import { useSceneSteps } from '../packages/scenes/src/player/useSceneSteps.ts'
import { useSceneWarnings } from '../packages/scenes/src/player/useSceneWarnings.ts'
import { useSimulatedScene } from '../packages/scenes/src/player/useSimulatedScene.ts'

/**
 * Shows a scene on a slide: `<Scene name="scheduler-decision" />`. Literal props are simulated at build time. Other
 * input is simulated in the browser whenever it changes, for `scheduler-decision` and `etcd-watch`.
 */
const props = defineProps<{
  /** Name of a file in `scenes/`, without extension. */
  name: string
  /** JSON that overrides any part of the scene's default input. */
  input?: unknown
  /** Replaces the captions, one per step. `null` or an empty string keeps a step's own. */
  captions?: readonly (string | null)[]
  /** Caption language. Defaults to the deck's. */
  lang?: string
  /** The click at which the scene starts, as for `v-click`. */
  at?: string | number
  /** The steps to reserve clicks for until the browser has simulated the scene. */
  maxSteps?: number
}>()

const LITERALS_ONLY =
  'Write this <Scene> on the slide itself, with a literal name and input. Only scheduler-decision and etcd-watch accept variables.'

/** Makes room for open controls, and keeps the smallest labels above 14 px. */
const CONTROLLED_ZOOM = 0.82

const { $frontmatter, $page, $renderContext } = useSlideContext()
const { isPrintMode, isPrintWithClicks } = useNav()
const isSlideActive = useIsSlideActive()

const language = computed(() => props.lang ?? getDeckLanguage())
const supportedLanguage = computed(() => resolveLanguage(language.value))

/** Looks for a scene that the build simulated. Returns undefined if the browser has to simulate it. */
function findPrebuiltScene(request: SceneId): ReturnType<typeof findScene> {
  const { name, input } = request
  if (isReactiveScene(name) && browserSimulator.simulate) return findScene(request)

  return findScene(request) ?? findScene({ name, input }) ?? { title: name, problem: LITERALS_ONLY }
}

const { result, isPending } = useSimulatedScene<PlayedScene>(
  () => ({
    name: props.name,
    input: markOwnCaptions(props.name, props.input, props.captions),
    language: supportedLanguage.value,
  }),
  { find: findPrebuiltScene, simulate: request => browserSimulator.simulate!(request) },
)
const scene = computed(() => (result.value && 'player' in result.value ? result.value : undefined))
const problem = computed(() => (result.value && 'problem' in result.value ? result.value : undefined))
/** The slide's captions reword the steps as they are, whereas the prop may select other steps. */
const stepCaptions = computed(() => props.captions ?? parseCaptions($frontmatter.captions))
const drawings = computed(() =>
  replaceCaptions((scene.value?.props.drawings ?? []) as StepDrawing[], stepCaptions.value),
)
useSceneWarnings(() => scene.value && { drawings: drawings.value, warnings: scene.value.warnings }, props)

/**
 * A question slide shows only the first step, with the choices instead of the caption. That step provides the correct
 * answer.
 */
const isQuestion = $frontmatter.layout === 'question'
watchEffect(() => {
  const answer = drawings.value[0]?.answer
  if (isQuestion && answer) correctAnswers.set($page.value, answer)
})

const size = isQuestion ? VIEW_SIZE : (scene.value?.size ?? SCENE_SIZE)
const box = useTemplateRef('box')
const scale = useFitScale(box, size)

const stepCount = computed(() => {
  if (isQuestion || problem.value) return 1
  return scene.value?.count ?? props.maxSteps ?? getMaxSteps(props.name, props.input)
})
const { step, go } = useSceneSteps(stepCount, { at: props.at, steps: () => (isQuestion ? [] : drawings.value) })

/** False in the overview, in the preview of the next slide and in exports. */
const isPresented = computed(
  () => !isPrintMode.value && isSlideActive.value && ['slide', 'presenter'].includes($renderContext.value),
)
const hasControls = computed(() => isPresented.value && $renderContext.value === 'slide' && !isQuestion)

/** When printing one page per slide, a few key steps summarize the scene. The slide's own page shows the first. */
const isSinglePagePrint = computed(() => isPrintMode.value && !isPrintWithClicks.value && !isQuestion)
const onlyStep = computed(() => findOnlyPrintedStep(drawings.value, $frontmatter.keyStep))
const printedSteps = computed(() => {
  if (!isSinglePagePrint.value || !scene.value) return undefined
  return onlyStep.value === undefined ? scene.value.printedSteps : [onlyStep.value]
})
const visibleStep = computed(() => printedSteps.value?.[0] ?? step.value)
watchEffect(() => {
  if (printedSteps.value) printClicksBySlide.set($page.value, printedSteps.value)
})

/** On a portrait phone, the live cluster doesn't fit the slide and takes the whole screen. */
const isPortrait = usePortrait(hasControls)
const loadingText = computed(() => getMessages('loading', language.value)('cluster'))
const { activeSession, isStarting, take, leave, show, showShell } = useInteractiveMode(
  isPresented,
  props.name,
  () => scene.value?.running?.[step.value] ?? undefined,
  () => ({ language: supportedLanguage.value, isTall: isPortrait.value }),
  { interceptKey: requestControls },
)

const controlled = shallowRef<ControlledScene>()
const canChange = computed(() => scene.value?.controls && isPresented.value && !isQuestion && !activeSession.value)
const isControlled = computed(() => canChange.value && controlled.value !== undefined)
const changed = computed(() => (isControlled.value ? controlled.value?.changed : undefined))
const zoom = computed(() => scale.value * (isControlled.value && !isPortrait.value ? CONTROLLED_ZOOM : 1))

const areControlsRequested = shallowRef(false)

/** The T key opens a scene's controls first, and the terminal if they are open and have no text field. */
function requestControls(): boolean {
  if (!canChange.value || isControlled.value) return false

  areControlsRequested.value = true
  startTypeAhead(() => (areControlsRequested.value = false))
  return true
}
</script>

<template>
  <SceneProblem v-if="problem" v-bind="problem" />
  <div
    v-else
    ref="box"
    class="scene-box"
    :aria-busy="isPending || undefined"
    :style="{ maxWidth: `${size.width}px`, maxHeight: `${size.height}px`, aspectRatio: size.width / size.height }"
  >
    <div v-if="scene" class="fitted" :class="{ controlled: isControlled }" :style="{ zoom }">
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
        :drawing="drawings[step]"
        :language="language"
        @back="leave"
        @show="show"
        @shell="showShell"
      />
      <component
        :is="scene.player"
        v-else
        v-bind="{ ...scene.props, drawings: changed?.drawings ?? drawings }"
        :step="changed?.step ?? visibleStep"
        :language="language"
        :live="isPresented"
        :controls="hasControls"
        :paper="isPrintMode && onlyStep === undefined"
        :summary="isSinglePagePrint"
        @go="(changed?.go ?? go)($event)"
        @take="take"
      >
        <!-- On a phone the footer is too small to read, so repeat the answer in the caption. -->
        <ReaderAnswer />
      </component>
      <p v-if="isStarting && !activeSession" class="starting" role="status">
        {{ loadingText }}
      </p>
    </div>
    <component
      :is="scene.controls.component"
      v-if="canChange && scene?.controls"
      :id="`${$page}/${name}`"
      v-model:is-requested="areControlsRequested"
      :options="scene.controls.options"
      :drawings="drawings"
      :slide-step="step"
      :language="supportedLanguage"
      :is-portrait="isPortrait"
      :zoom="scale"
      @update="controlled = $event"
      @terminal="take"
    />
    <!-- Exports wait until this class is gone. -->
    <div v-if="isPending" :class="LOADING_CLASS" />
    <component
      :is="scene.story"
      v-else-if="scene && isSinglePagePrint && onlyStep === undefined"
      v-bind="{ ...scene.props, drawings }"
      :language="language"
    />
  </div>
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

/* They would cover the open controls, which have their own step buttons. */
.controlled :deep(.view-controls) {
  display: none;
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
