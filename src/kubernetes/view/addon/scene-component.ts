import type { PackedAnimation } from '../../reading-view/scene-animation.ts'
import { configs, useIsSlideActive, useNav, useSlideContext } from '@slidev/client'
import { computed, defineComponent, h, onMounted, shallowRef, useTemplateRef } from 'vue'
import { CaptionText } from '../../../components/slide/CaptionText.ts'
import { provideSlidevClient } from '../../../components/slide/client.ts'
import { getDeckLanguage as deckLanguage } from '../../../components/slide/deck-language.ts'
import { resolveLanguage } from '../../../locales/messages.ts'
import { unpackDrawings } from '../../reading-view/scene-animation.ts'
import { ClusterView } from '../ClusterView.ts'
import { SCENE_SIZE } from '../draw/view-size.ts'
import { useFitScale } from '../useFitScale.ts'
import { useSceneSteps } from '../useSceneSteps.ts'

/** A scene in one language, as shipped in the addon package. */
export interface PackedScene {
  captions: string[]
  /** Each step's messages, for screen readers. */
  altText: string[]
  /** For a question, the answer shown at the last step. */
  answer?: string
  animation: PackedAnimation
}

/** All scenes by name. Step counts are inline, because Slidev needs a slide's click count before the scene loads. */
export type SceneCatalogue = Record<
  string,
  { steps: number; load: Record<string, () => Promise<{ default: PackedScene }>> }
>

/** Creates the addon's `<Scene name="node-lost" />` component, for decks that don't otherwise use Podium. */
export function createSceneComponent(scenes: SceneCatalogue) {
  provideSlidevClient({ configs, useIsSlideActive, useNav, useSlideContext })
  return defineComponent({
    name: 'PodiumScene',
    props: {
      name: String,
      /** A language tag such as `fr`; the deck's by default. */
      lang: String,
      /** The click at which the scene starts, as for `v-click`. */
      at: [String, Number],
    },
    setup(props) {
      const scene = props.name && Object.hasOwn(scenes, props.name) ? scenes[props.name] : undefined
      if (!scene) {
        return () =>
          h(
            'p',
            { class: 'podium-problem' },
            `<Scene name="${props.name ?? ''}">: there is no such scene. ` +
              `There are: ${Object.keys(scenes).join(', ')}`,
          )
      }

      const drawings = shallowRef<ReturnType<typeof unpackDrawings>>()
      const answer = shallowRef<string>()
      const { step } = useSceneSteps(scene.steps, props.at)
      const scale = useFitScale(useTemplateRef<HTMLElement>('box'), SCENE_SIZE)
      const { $renderContext } = useSlideContext()
      const { isPrintMode } = useNav()
      const isActive = useIsSlideActive()
      const isLive = computed(
        () => !isPrintMode.value && isActive.value && ['slide', 'presenter'].includes($renderContext.value),
      )
      const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)')

      onMounted(async () => {
        const {
          default: { captions, altText, animation, ...question },
        } = await scene.load[props.lang ? resolveLanguage(props.lang) : deckLanguage()]!()
        drawings.value = unpackDrawings(animation).map((drawing, at) => ({
          ...drawing,
          caption: captions[at]!,
          altText: altText[at]!,
        }))
        answer.value = question.answer
      })

      return () => {
        const drawing = drawings.value?.[step.value]
        return h(
          'figure',
          { 'ref': 'box', 'class': 'podium-scene', 'data-step': step.value, 'data-waitfor': '.view-picture' },
          drawing &&
            h('div', { style: { zoom: scale.value } }, [
              h(ClusterView, {
                drawing,
                sequence: isLive.value ? drawings.value : undefined,
                wayTo: (now, before) =>
                  isLive.value && !reducedMotion.matches && now.index === before.index + 1 ? 'messages' : undefined,
              }),
              h('figcaption', { 'class': 'view-caption', 'aria-live': isLive.value ? 'polite' : undefined }, [
                h(CaptionText, { text: drawing.caption }),
                answer.value && step.value === scene.steps - 1
                  ? [' ', h('strong', { class: 'podium-answer' }, answer.value)]
                  : undefined,
              ]),
            ]),
        )
      }
    },
  })
}
