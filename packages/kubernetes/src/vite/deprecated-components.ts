import type { SlideScriptGenerator } from '#cli/extension'

/** Removed components and their closest replacements. `components/deprecated/NAME.vue` renders the replacement. */
export const DEPRECATED_COMPONENTS: Readonly<Record<string, { component: string; props?: Record<string, string> }>> = {
  ClusterStar: { component: 'ClusterStrand', props: { view: 'whole' } },
  Landscape: { component: 'LandscapeLayers' },
}

/** Returns undefined if the component isn't deprecated. */
export function getDeprecationNotice(name: string): string | undefined {
  return Object.hasOwn(DEPRECATED_COMPONENTS, name)
    ? `${name} was removed, so ${DEPRECATED_COMPONENTS[name]!.component} is shown instead`
    : undefined
}

const warnedNames = new Set<string>()

/** Logs one warning per deprecated component used in slide markup. Generates no script. */
export const warnAboutDeprecatedComponents: SlideScriptGenerator = ({ s }) => {
  for (const [, name = ''] of s.toString().matchAll(/<([A-Z]\w+)/g)) {
    const notice = getDeprecationNotice(name)
    if (notice && !warnedNames.has(name)) console.warn(`slides: warning: ${notice}`)
    warnedNames.add(name)
  }
  return []
}
