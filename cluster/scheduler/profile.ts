/**
 * A scheduler profile: which plugins run at which extension point, with which weights and arguments.
 *
 * Models pkg/scheduler/apis/config/v1/default_plugins.go (mergePluginSet) and
 * pkg/scheduler/framework/runtime/framework.go (expandMultiPointPlugins)
 */
import type { Plugin } from './framework.ts'
import type { ScoringStrategy } from './plugins/resourceScorers.ts'
import { defaultMultiPoint, registry } from './registry.ts'

interface PluginChoice {
  name: string
  weight?: number
}

interface PluginSet {
  enabled?: PluginChoice[]
  /** `*`: all. */
  disabled?: { name: string }[]
}

type ExtensionPoint
  = | 'preFilter'
    | 'filter'
    | 'postFilter'
    | 'preScore'
    | 'score'
    | 'reserve'
    | 'permit'
    | 'preBind'
    | 'bind'
    | 'queueSort'
    | 'preEnqueue'

/** A KubeSchedulerProfile as in a scheduler's configuration file, with one shorthand. */
export interface ProfileConfig {
  schedulerName?: string
  plugins?: Partial<Record<ExtensionPoint | 'multiPoint', PluginSet>>
  pluginConfig?: { name: string, args?: object }[]
  /** 0 or absent: adaptive. */
  percentageOfNodesToScore?: number | null
  /** Shorthand for NodeResourcesFit's argument of that name; a name stands for that strategy on cpu and memory. */
  scoringStrategy?: ScoringStrategy | ScoringStrategy['type']
}

/** A profile ready to run. */
export interface Profile {
  name: string
  percentageOfNodesToScore: number
  plugins: Plugin[]
  /** Extension point → plugins in the order in which they run. */
  at: Record<ExtensionPoint, Plugin[]>
  /** Score plugin → weight. */
  weights: Map<string, number>
}

/** Every extension point. */
const points: ExtensionPoint[] = [
  'preEnqueue',
  'queueSort',
  'preFilter',
  'filter',
  'postFilter',
  'preScore',
  'score',
  'reserve',
  'permit',
  'preBind',
  'bind',
]

/** What is enabled once a custom set is laid over a default one. */
function merge(defaults: PluginChoice[], custom: PluginSet = {}): PluginChoice[] {
  const disabled = new Set(custom.disabled?.map(({ name }) => name))
  const enabled = custom.enabled ?? []
  const replacements = new Map(enabled.map(choice => [choice.name, choice]))
  const used = new Set<PluginChoice>()
  const kept = disabled.has('*') ? [] : defaults.filter(({ name }) => !disabled.has(name))
  const merged = kept.map((choice) => {
    const replacement = replacements.get(choice.name)
    if (replacement)
      used.add(replacement)
    return replacement ?? choice
  })
  return [...merged, ...enabled.filter(choice => !used.has(choice))]
}

/**
 * The order at one point:
 * overrides of multi-point plugins, then the other multi-point plugins, then what only this point has.
 */
function expand(multiPoint: PluginChoice[], set: PluginSet = {}, has: (name: string) => boolean): PluginChoice[] {
  const specific = set.enabled ?? []
  const disabled = new Set(set.disabled?.map(({ name }) => name))
  if (disabled.has('*'))
    return specific
  const everywhere = multiPoint.filter(({ name }) => has(name) && !disabled.has(name))
  const overrides = specific.filter(({ name }) => everywhere.some(choice => choice.name === name))
  return [
    ...overrides,
    ...everywhere.filter(({ name }) => !specific.some(choice => choice.name === name)),
    ...specific.filter(choice => !overrides.includes(choice)),
  ]
}

/** The arguments with the shorthand written out; a ratio without a shape prefers full nodes. */
function argsOf({ pluginConfig = [], scoringStrategy }: ProfileConfig): Map<string, object> {
  const args = new Map(pluginConfig.map(({ name, args = {} }) => [name, args]))
  if (scoringStrategy) {
    const given: ScoringStrategy = typeof scoringStrategy === 'string' ? { type: scoringStrategy } : scoringStrategy
    const shape = given.type === 'RequestedToCapacityRatio' && !given.requestedToCapacityRatio
      ? { requestedToCapacityRatio: { shape: [{ utilization: 0, score: 0 }, { utilization: 100, score: 10 }] } }
      : {}
    args.set('NodeResourcesFit', { ...args.get('NodeResourcesFit'), scoringStrategy: { ...given, ...shape } })
  }
  return args
}

/** Makes a profile of its configuration, which must be one that a scheduler would take; without one, the default. */
export function schedulerProfile(config: ProfileConfig = {}): Profile {
  const args = argsOf(config)
  const sets = config.plugins ?? {}
  const multiPoint = merge(defaultMultiPoint, sets.multiPoint)
  const names = new Set([multiPoint, ...points.map(point => sets[point]?.enabled ?? [])].flat().map(({ name }) => name))
  const plugins = new Map(
    [...names].map(name => [name, { ...registry[name]!(args.get(name)), args: args.get(name) ?? {} }]),
  )

  const weights = new Map<string, number>()
  const at = {} as Profile['at']
  for (const point of points) {
    const chosen = expand(multiPoint, sets[point], name => plugins.get(name)![point] !== undefined)
    at[point] = chosen.map(({ name }) => plugins.get(name)!)
    if (point === 'score') {
      for (const { name, weight } of chosen)
        weights.set(name, weight || 1)
    }
  }
  return {
    name: config.schedulerName ?? 'default-scheduler',
    percentageOfNodesToScore: config.percentageOfNodesToScore ?? 0,
    plugins: [...plugins.values()],
    at,
    weights,
  }
}
