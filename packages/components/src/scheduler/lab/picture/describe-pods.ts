/** Converts a lab's pods to those of the jars and the tray. */
import type { JarPod } from '#scenes/jars'
import type { LabChart, LabContext } from './lab-context.ts'
import { dropHash, shortenNames } from '#scenes/frames'
import { assignPodColours, NEUTRAL_POD_COLOUR } from '#scenes/jars'
import { formatAmount } from '../../picture/text.ts'

export type LabPod = LabChart['pods'][number]

/** With `isGrouped`, alike replicas become one pod, such as `web ×12`, except the one that the step is about. */
export type DescribePods = (pods: readonly LabPod[], chart: LabChart, isGrouped: boolean) => JarPod[]

const STATES = { pending: 'trial', bound: 'bound', terminating: 'leaving', gone: 'left' } as const
/** In characters. Hexagons are as wide as their shortest names need, but a block is as wide as its jar. */
const NAME_LENGTHS = { hexagon: [16], block: [16, 12, 9, 7] }
/** Among this many jars, a hexagon has room for only the start of a long name. */
const NARROW = { minNodes: 4, stemLength: 6 }
const EVICTIONS: readonly LabPod['departure'][] = ['drained', 'tainted']
const RE_ORDINAL = /(?:-\d+|…\w+)$/

export function isSubject({ name, departure }: LabPod, { decision }: LabChart): boolean {
  return name === decision?.pod.name && !departure
}

/** Keeps the order of each group's first item. */
export function groupPods(pods: readonly LabPod[], getKey: (pod: LabPod) => string): LabPod[][] {
  return [...new Set(pods.map(getKey))].map(key => pods.filter(pod => getKey(pod) === key))
}

/** `recommendation-service-6` becomes `recomm…6`, unless two pods would then have the same name. */
function cutStems(names: readonly string[]): string[] | undefined {
  const cut = (name: string) => `${name.slice(0, NARROW.stemLength)}…${RE_ORDINAL.exec(name)?.[0].slice(1) ?? ''}`
  const texts = names.map(name => (name.length > NAME_LENGTHS.hexagon[0]! ? cut(name) : name))
  return new Set(texts).size === names.length ? texts : undefined
}

export function createPodDescriber({ canvas, charts }: LabContext): DescribePods {
  const all = charts.flatMap(({ pods }) => pods)
  const colours = assignPodColours(
    all
      .flatMap(({ colour }) => colour ?? [])
      .sort((a, b) => a - b)
      .map(String),
  )
  const names = [...new Set(all.map(({ name }) => dropHash(name)))]
  const { resource, nodes } = charts.at(-1)!
  const stems = !resource && nodes.length >= NARROW.minNodes && cutStems(names)
  const shortNames = stems
    ? [stems]
    : NAME_LENGTHS[resource ? 'block' : 'hexagon'].map(length => shortenNames(names, length))

  const describeGroup = (pods: readonly LabPod[], { unit }: LabChart): JarPod => {
    const [{ id, name, state, colour, version }] = pods as [LabPod]
    const amount = Number(pods.reduce((sum, pod) => sum + pod.amount, 0).toFixed(3))
    const hasAmount = amount > 0 && unit !== 'pods' && state === 'bound'
    const label = (text: string) => (pods.length > 1 ? `${text.replace(RE_ORDINAL, '')} ×${pods.length}` : text)
    const texts = [name, dropHash(name), ...shortNames.map(list => list[names.indexOf(dropHash(name))]!)].map(label)
    const labels = [...new Set(texts)].map(text => (version ? `${text} v${version}` : text))
    const isEvicted = state === 'gone' && pods.every(({ departure }) => EVICTIONS.includes(departure))

    return {
      id: pods.length > 1 ? `${id}/group` : id,
      texts: isEvicted ? [canvas.t('evicted', { pods: labels[0]!, count: pods.length }), ...labels] : labels,
      state: STATES[state],
      amount,
      amountText: hasAmount ? formatAmount(canvas.t, unit, amount) : undefined,
      colour: colours.get(String(colour)) ?? NEUTRAL_POD_COLOUR,
    }
  }

  return (pods, chart, isGrouped) => {
    const getKey = (pod: LabPod) => {
      const isAlone = !isGrouped || (isSubject(pod, chart) && pod.state === 'bound')
      return isAlone ? pod.id : [pod.colour ?? pod.id, pod.state].join()
    }
    return groupPods(pods, getKey).map(group => describeGroup(group, chart))
  }
}
