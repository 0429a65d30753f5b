import type { LabelSelector, LabelSelectorRequirement, PodSpec } from '../../objects.ts'

export const none = '<none>'

/** Labels as `a=b,c=d`, by key. */
export function formatLabels(labels: Record<string, string> = {}): string {
  return (
    Object.keys(labels)
      .sort()
      .map(key => `${key}=${labels[key]}`)
      .join(',') || none
  )
}

function formatExpression({ key, operator, values = [] }: LabelSelectorRequirement): string {
  const set = `(${[...values].sort().join(',')})`
  const texts: Record<string, string> = {
    In: `${key} in ${set}`,
    NotIn: `${key} notin ${set}`,
    Exists: key,
    DoesNotExist: `!${key}`,
  }
  return texts[operator] ?? ''
}

/** A LabelSelector as text, by key. */
export function formatLabelSelector(selector: LabelSelector | undefined | null): string {
  const { matchLabels, matchExpressions } = selector ?? {}
  if (!matchExpressions?.length) return formatLabels(matchLabels)
  const terms = [
    ...Object.entries(matchLabels ?? {}).map(([key, value]): [string, string] => [key, `${key}=${value}`]),
    ...matchExpressions.map((expression): [string, string] => [expression.key, formatExpression(expression)]),
  ]
  return terms
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([, text]) => text)
    .join(',')
}

/** Names and images of a template's containers, as the wide columns have them. */
export function formatContainers({ containers = [] }: PodSpec): [names: string, images: string] {
  return [containers.map(container => container.name).join(','), containers.map(container => container.image).join(',')]
}
