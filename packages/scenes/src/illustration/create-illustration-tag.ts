import type { Component } from 'vue'
import type { IllustrationDefinition } from './frame-parts.ts'
import { defineComponent, h } from 'vue'
import { getDeckLanguage } from '#client/slide'
import SteppedIllustration from './SteppedIllustration.vue'

/** Creates an illustration's component. Attributes such as `at` fall through. */
export function createIllustrationTag(name: string, { draw }: IllustrationDefinition): Component {
  return defineComponent({
    name,
    props: { view: String },
    setup: props => () =>
      h(SteppedIllustration, {
        name: props.view ? `${name}/${props.view}` : name,
        frames: draw(getDeckLanguage(), false, props),
      }),
  })
}
