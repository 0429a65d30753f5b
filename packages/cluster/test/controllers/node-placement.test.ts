import type { Pod, Toleration } from '../../src/objects.ts'
import { describe, expect, it } from 'vitest'
import { createPodTemplate, getTargetNodeName } from '../../src/controllers/daemon/node-placement.ts'

describe('a daemon pod', () => {
  const automatic: Toleration = { key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute' }
  const timed: Toleration = { ...automatic, tolerationSeconds: 30 }
  const otherOperator: Toleration = { ...timed, operator: 'Equal' }

  it.each([
    [[timed], [automatic]],
    [[automatic], [automatic]],
    [
      [timed, automatic],
      [timed, automatic],
    ],
    [[otherOperator], [otherOperator, automatic]],
  ])('gets an automatic toleration in place of a matching one (%#)', (tolerations, expected) => {
    const template: Pod = { metadata: {}, spec: { containers: [], tolerations } }
    const { spec } = createPodTemplate({ spec: { template } }, 'node-1', {})

    expect(spec.tolerations!.filter(({ key }) => key === automatic.key)).toEqual(expected)
  })

  it('is not pinned to a node that it excludes', () => {
    const nodeSelectorTerms = [{ matchFields: [{ key: 'metadata.name', operator: 'NotIn', values: ['node-1'] }] }]
    const affinity = { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } }

    expect(getTargetNodeName({ metadata: {}, spec: { containers: [], affinity } })).toBe('')
  })
})
