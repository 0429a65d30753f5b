import type { VNode } from 'vue'
import type { SimulationRequest } from '#scenes/player'
import type { SceneProblem } from '#scenes/slide'
import type { LoadedScene, SceneCatalogue } from './load-addon-scene.ts'
import { configs, useIsSlideActive, useNav, useSlideContext } from '@slidev/client'
import { computed, defineComponent, h, useTemplateRef } from 'vue'
import { resolveLanguage } from '#client/messages'
import { CaptionText, getDeckLanguage as deckLanguage, provideSlidevClient } from '#client/slide'
import { LOADING_CLASS } from '#client/slidev'
import { ClusterView } from '#scenes/cluster-view'
import { useFitScale, useSceneSteps, useSceneWarnings, useSimulatedScene } from '#scenes/player'
import { SCENE_SIZE } from '#scenes/size'
import { getMaxSteps, markOwnCaptions, MAX_CLICKS, replaceCaptions } from '#scenes/slide'
import { findPackedRange, isPastedBlock, loadAddonScene } from './load-addon-scene.ts'
import { useRemainingHeight } from './useRemainingHeight.ts'

function checkName(scenes: SceneCatalogue, request: SimulationRequest): SceneProblem | undefined {
  if (Object.hasOwn(scenes, request.name) || isPastedBlock(request)) return undefined
  return {
    title: `<Scene name="${request.name}">: there is no such scene.`,
    problem: `There are: ${Object.keys(scenes).join(', ')}`,
  }
}

/** The steps to reserve clicks for until the scene has loaded. */
function countReservedSteps(scenes: SceneCatalogue, request: SimulationRequest, maxSteps?: number): number {
  const range = findPackedRange(scenes, request)
  if (range) return range[1] - range[0]
  return maxSteps ?? (isPastedBlock(request) ? MAX_CLICKS + 1 : getMaxSteps(request.name, request.input))
}

function renderProblem({ title, problem }: SceneProblem): VNode {
  return h('div', { class: 'podium-problem', role: 'alert' }, [h('strong', title), h('br'), problem])
}

function renderStep({ drawings, answer }: LoadedScene, step: number, isLive: boolean): VNode[] {
  const drawing = drawings[step]!
  const isAnimated = isLive && !matchMedia('(prefers-reduced-motion: reduce)').matches
  return [
    h(ClusterView, {
      drawing,
      sequence: isLive ? drawings : undefined,
      wayTo: (now, before) => (isAnimated && now.index === before.index + 1 ? 'messages' : undefined),
    }),
    h('figcaption', { 'class': 'view-caption', 'aria-live': isLive ? 'polite' : undefined }, [
      h(CaptionText, { text: drawing.caption }),
      answer && step === drawings.length - 1 ? [' ', h('strong', { class: 'podium-answer' }, answer)] : undefined,
    ]),
  ]
}

/** Creates the addon's `<Scene name="node-lost" />` component, for decks that don't otherwise use Podium. */
export function createSceneComponent(scenes: SceneCatalogue) {
  provideSlidevClient({ configs, useIsSlideActive, useNav, useSlideContext })
  return defineComponent({
    name: 'PodiumScene',
    props: {
      name: { type: String, default: '' },
      /** Simulated in the browser whenever it changes. */
      input: Object,
      /** Replaces the captions, one per step. */
      captions: Array,
      /** A language tag such as `fr`; the deck's by default. */
      lang: String,
      /** The click at which the scene starts, as for `v-click`. */
      at: [String, Number],
      /** The steps to reserve clicks for until the input has been simulated. */
      maxSteps: Number,
    },
    setup(props) {
      const getRequest = (): SimulationRequest => ({
        name: props.name,
        input: markOwnCaptions(props.name, props.input, props.captions),
        language: resolveLanguage(props.lang || deckLanguage()),
      })
      const { result, isPending } = useSimulatedScene<LoadedScene>(getRequest, {
        find: request => checkName(scenes, request),
        simulate: request => loadAddonScene(scenes, request),
      })
      // Slidev mounts the next slide early, which is the time to download its scene.
      if (findPackedRange(scenes, getRequest())) void loadAddonScene(scenes, getRequest())

      const scene = computed(() => {
        if (!result.value || 'problem' in result.value) return undefined
        return { ...result.value, drawings: replaceCaptions(result.value.drawings, props.captions) }
      })
      const stepCount = computed(() => {
        if (!result.value) return countReservedSteps(scenes, getRequest(), props.maxSteps)
        return scene.value?.drawings.length ?? 1
      })
      const { step } = useSceneSteps(stepCount, { at: props.at, steps: () => scene.value?.drawings ?? [] })
      useSceneWarnings(() => scene.value, props)

      const { $renderContext } = useSlideContext()
      const { isPrintMode } = useNav()
      const isActive = useIsSlideActive()
      const isLive = computed(
        () => !isPrintMode.value && isActive.value && ['slide', 'presenter'].includes($renderContext.value),
      )

      const box = useTemplateRef<HTMLElement>('box')
      const scale = useFitScale(box, SCENE_SIZE)
      const height = useRemainingHeight(box, [result, isActive])

      return () => {
        if (result.value && 'problem' in result.value) return renderProblem(result.value)
        const style = { maxHeight: height.value && `${height.value}px` }
        return h('figure', { 'ref': 'box', 'class': 'podium-scene', style, 'data-step': step.value }, [
          scene.value && h('div', { style: { zoom: scale.value } }, renderStep(scene.value, step.value, isLive.value)),
          // Slidev's export waits until this class is gone, unless the slide mounts late. It then prints this text.
          isPending.value && h('span', { class: LOADING_CLASS }, isPrintMode.value ? 'Loading slide...' : ''),
        ])
      }
    },
  })
}
