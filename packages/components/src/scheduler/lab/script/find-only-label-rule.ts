import type { SchedulingChart } from '#scenes/frames'

/** Returns what a pod requires of a node's labels, such as `disk=ssd`, if that is a single requirement. */
export function findOnlyLabelRule({ labelRules = [] }: SchedulingChart['pod']): string | undefined {
  const requirements = labelRules.filter(({ source }) => source !== 'preferred').flatMap(({ terms }) => terms.flat())
  return requirements.length === 1 ? requirements[0]!.replace(': ', '=') : undefined
}
