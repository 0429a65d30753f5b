import { describe, expect, it } from 'vitest'
import { SceneInputError } from '#scenes/input'
import { readNodes, readShortPod } from '../../src/scheduler/input/cluster-input.ts'

const node = { name: 'node-1', cpu: 4, memory: '8Gi' }

describe('node and pod input', () => {
  it('accepts the short form', () => {
    const { nodes, pods } = readNodes(
      {
        value: [
          {
            ...node,
            requested: { cpu: '500m', memory: '1Gi' },
            taints: ['dedicated=gpu:NoSchedule', 'slow:PreferNoSchedule'],
          },
        ],
        path: 'nodes',
      },
      4,
    )
    expect(nodes[0]?.status?.allocatable).toEqual({ cpu: '4', memory: '8Gi', pods: '110' })
    expect(nodes[0]?.spec?.taints).toEqual([
      { key: 'dedicated', value: 'gpu', effect: 'NoSchedule' },
      { key: 'slow', effect: 'PreferNoSchedule' },
    ])
    expect(pods.map(pod => [pod.spec.nodeName, pod.spec.containers[0]?.resources?.requests])).toEqual([
      ['node-1', { cpu: '500m', memory: '1Gi' }],
    ])
  })

  it.each([
    ['four', 'nodes: expected a list, but got "four"'],
    [[], 'nodes: expected 1 to 4 items, but got 0'],
    [[node, node], 'nodes: two nodes are called node-1'],
    [[{ ...node, cpu: '4x' }], 'nodes[0].cpu: "4x" is not a quantity such as 2, 500m or 1Gi'],
    [
      [{ ...node, cpus: '4' }],
      'nodes[0].cpus: unknown field. Did you mean "cpu"? Valid fields: name, cpu, memory, requested, taints, labels',
    ],
    [[{ name: 'node-1', cpu: 4 }], 'nodes[0].memory: expected a quantity such as 2, 500m or 1Gi, but got nothing'],
    [[{ ...node, taints: ['gpu'] }], 'nodes[0].taints[0]: a taint is written key=value:NoSchedule, not "gpu"'],
    [[{ ...node, labels: { zone: 1 } }], 'nodes[0].labels.zone: expected a quoted string, but got 1'],
  ])('reports invalid nodes: %j', (value, message) => {
    expect(() => readNodes({ value, path: 'nodes' }, 4)).toThrow(new SceneInputError(message))
  })

  it('reports an invalid pod', () => {
    expect(() => readShortPod({ value: { cpu: 1, memory: 'much' }, path: 'pod' }, 'web', () => {})).toThrow(
      new SceneInputError('pod.memory: "much" is not a quantity such as 2, 500m or 1Gi'),
    )
  })
})
