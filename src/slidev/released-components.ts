import type { Brought } from './brought.ts'

/**
 * Components of earlier releases that are gone, and what comes nearest.
 * `components/NAME.vue` shows it where a slide names them itself.
 */
export const releasedComponents: Readonly<Record<string, { component: string, props?: Record<string, string> }>> = {
  ClusterStar: { component: 'ClusterStrand', props: { view: 'whole' } },
  Landscape: { component: 'LandscapeLayers' },
}

/** What whoever wrote a slide should know of a component that it names; undefined where all is well. */
export function noticeOf(name: string): string | undefined {
  return Object.hasOwn(releasedComponents, name)
    ? `there is no ${name} any more: ${releasedComponents[name]!.component} is shown`
    : undefined
}

const told = new Set<string>()

/** Says in the terminal, once, what a slide's own markup names that is gone. Brings nothing. */
export const tellReleased: Brought = ({ s }) => {
  for (const [, name = ''] of s.toString().matchAll(/<([A-Z]\w+)/g)) {
    const notice = noticeOf(name)
    if (notice && !told.has(name))
      console.warn(`slides: ${notice}`)
    told.add(name)
  }
  return []
}
