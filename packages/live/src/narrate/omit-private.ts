/** Removes the words that come from a private manifest. A caption is published with all its statements. */
import type { Statement, StatementParam } from './statement.ts'

/** `param` says what the text is, such as `image`, `message`, `reason`, `name`, `node` or `taints`. */
export type IsPublic = (text: string, param: string) => boolean

/** The narrator or the picture chooses these words. Any other text can come from a manifest. */
const OWN_PARAMS = new Set(['actor', 'pods', 'component', 'state', 'target', 'except', 'usage'])

/** What says the same without one parameter, by key. */
const FALLBACKS: Readonly<Record<string, { key: string; without: string } | undefined>> = {
  'image': { key: 'template', without: 'image' },
  'undo': { key: 'undo-short', without: 'image' },
  'rollout-complete': { key: 'rollout-complete-short', without: 'image' },
  'create-cronjob': { key: 'create-object', without: 'schedule' },
  'unschedulable': { key: 'unschedulable-short', without: 'message' },
  'refused': { key: 'refused-short', without: 'message' },
  'warning': { key: 'warning-short', without: 'message' },
}

function isPublicParam(name: string, value: StatementParam | undefined, isPublic: IsPublic): boolean {
  if (value === undefined || typeof value === 'number' || OWN_PARAMS.has(name)) return true
  if (typeof value === 'string') return isPublic(value, name)
  if ('key' in value) return Object.entries(value.params ?? {}).every(entry => isPublicParam(...entry, isPublic))

  return value.every(item => isPublicParam(name, item as StatementParam, isPublic))
}

export function omitPrivate(statements: readonly Statement[], isPublic: IsPublic): Statement[] {
  return statements.flatMap(statement => {
    const { key, params, priority } = statement
    if (Object.entries(params).every(entry => isPublicParam(...entry, isPublic))) return [statement]

    const fallback = FALLBACKS[key]
    if (!fallback) return []

    const { [fallback.without]: _, ...rest } = params
    return omitPrivate([{ key: fallback.key, params: rest, priority }], isPublic)
  })
}
