import type { ComputedRef } from 'vue'
import type { ActorName } from '#diagrams/symbols'
import { computed } from 'vue'
import { isActor } from '#diagrams/symbols'
import { useSlideContext } from './client.ts'

/** Returns the actor that the current slide is about, from its `actor`, `name` or `title`, or undefined. */
export function useActor(): ComputedRef<ActorName | undefined> {
  const { $frontmatter } = useSlideContext()
  return computed(() => [$frontmatter.actor, $frontmatter.name, $frontmatter.title].find(isActor))
}
