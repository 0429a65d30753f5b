import type { Scene } from '../../../packages/scenes/src/frames/scene.ts'
import type { Phrase } from '../../../packages/scenes/src/frames/text-types.ts'
import schedulerDecision from '../../../packages/components/src/scheduler/scheduler-decision.ts'

const modules = import.meta.glob<{ default?: Scene }>(
  ['../../../talk/scenes/*.ts', '../../../packages/components/src/{scheduler,watch}/*.ts'],
  {
    eager: true,
  },
)

/** The default exports of the scene files. */
export const allScenes = Object.values(modules).flatMap(module => module.default ?? [])

const createNode = (name: string, cpu: number | string, memory: string, more = {}) => ({ name, cpu, memory, ...more })

const ZONE = 'topology.kubernetes.io/zone'

export const LABELLED_NODES = [
  createNode('node-1', 4, '8Gi', {
    labels: { [ZONE]: 'eu-west-1a', disk: 'ssd' },
    requested: { cpu: 2, memory: '6Gi' },
  }),
  createNode('node-2', 8, '16Gi', { labels: { [ZONE]: 'eu-west-1b', disk: 'ssd' } }),
  createNode('node-3', 8, '32Gi', { labels: { [ZONE]: 'eu-west-1a', disk: 'hdd' } }),
  createNode('node-4', 4, '16Gi'),
  createNode('gpu-1', 4, '16Gi', { labels: { disk: 'ssd', gpus: '4' }, taints: ['gpu:NoSchedule'] }),
]

export function createTerm(key: string, operator: string, ...values: unknown[]) {
  return { matchExpressions: [{ key, operator, values }] }
}

export function createAffinity(required?: object[], preferred?: [weight: number, preference: object][]) {
  return {
    nodeAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: required && { nodeSelectorTerms: required },
      preferredDuringSchedulingIgnoredDuringExecution: preferred?.map(([weight, preference]) => ({
        weight,
        preference,
      })),
    },
  }
}

/** Inputs that stress the scheduler's chart. */
const SCHEDULER_INPUTS = {
  'label rules': {
    nodes: LABELLED_NODES,
    pod: {
      name: 'checkout-api',
      nodeSelector: { disk: 'ssd' },
      affinity: createAffinity(
        [createTerm(ZONE, 'In', 'eu-west-1a', 'eu-west-1b'), createTerm('gpus', 'Gt', '2')],
        [
          [80, createTerm(ZONE, 'In', 'eu-west-1a')],
          [20, createTerm('disk', 'Exists')],
        ],
      ),
    },
  },
  'the longest pod name': {
    nodes: LABELLED_NODES,
    pod: { name: 'payments-'.repeat(28).padEnd(253, '0'), cpu: 12, memory: '12Gi', nodeSelector: { disk: 'ssd' } },
  },
  'no node that fits': { pod: { cpu: 16, memory: '32Gi' } },
  'five feasible nodes with long names': {
    pod: { cpu: '100m', memory: '128Mi' },
    nodes: [2, 4, 96, 8, 16].map((cpu, at) =>
      createNode(`worker-pool-europe-west-${at}`, cpu, `${4 * cpu}Gi`, at ? {} : { taints: ['spot:PreferNoSchedule'] }),
    ),
  },
  'one feasible node': {
    nodes: [
      createNode('a', 16, '512Mi', { requested: { cpu: 12, memory: '1Mi' } }),
      createNode('b', 16, '8Gi', { taints: ['dedicated.example.com/team=data:NoSchedule'] }),
      createNode('c', 4, '8Gi'),
    ],
  },
  'a tie': { nodes: ['a', 'b'].map(name => createNode(name, 4, '8Gi')) },
  'no totals': { points: false },
}

/** Scenes whose default input is replaced, each with a title. */
export const sceneVariants = Object.entries(SCHEDULER_INPUTS).map(([title, input]): [string, Scene] => [
  `${schedulerDecision.name} with ${title}`,
  { ...(schedulerDecision as Scene), read: () => schedulerDecision.read(input) },
])

/** Collects all phrases recursively, including those in parameters. */
export function collectPhrases(data: unknown): Phrase[] {
  if (typeof data !== 'object' || data === null) return []
  const { key, params } = data as Partial<Phrase>
  if (typeof key === 'string')
    return [{ key, ...(params && { params }) }, ...Object.values(params ?? {}).flatMap(collectPhrases)]
  return Object.values(data).flatMap(collectPhrases)
}
