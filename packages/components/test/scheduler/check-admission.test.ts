import { describe, expect, it } from 'vitest'
import { createContainer, createPod, record } from './scheduler-manifests.ts'

const nodes = [{ name: 'a', cpu: 2, memory: '4Gi', requested: { cpu: 1 } }]
const CRITICAL = { priorityClassName: 'system-node-critical' }

describe("the kubelet's verdict", () => {
  it.each([
    [{ 'ephemeral-storage': '1Gi' }, {}, 'OutOfephemeral-storage', undefined],
    [{ cpu: 2 }, CRITICAL, 'OutOfcpu', ['priority']],
    [{ cpu: 3 }, CRITICAL, 'UnexpectedAdmissionError', undefined],
    [{ cpu: 2 }, { ...CRITICAL, nodeSelector: { disk: 'ssd' } }, 'NodeAffinity', undefined],
  ])('for %j and %j is %s', (requests, spec, failureReason, ignored) => {
    const pod = createPod('db', { nodeName: 'a', containers: [createContainer(requests)], ...spec })
    const recorded = record({ nodes, pod }).pods[0]!

    expect([recorded.failureReason, recorded.ignored]).toEqual([failureReason, ignored])
    expect(recorded.decision.nodes[0]!.firstFailure!.reasons).toEqual([`Insufficient ${Object.keys(requests)[0]}`])
  })
})
