import { describe, expect, it } from 'vitest'
import { getFilterResults, makeContainer, makeNode, makePod, scheduleOn } from '../helpers.ts'

describe('nodePorts', () => {
  const taken = `NodePorts U: node(s) didn't have free ports for the requested pod ports`
  const makePortsSpec = (...ports: object[]) => ({ containers: [makeContainer({}, { ports })] })
  const runFilter = (requested: object, used: object) =>
    getFilterResults(
      scheduleOn(makePod('p', makePortsSpec(requested)), {
        nodes: [makeNode('a')],
        pods: [makePod('r', { nodeName: 'a', ...makePortsSpec(used) })],
      }),
    ).a

  it.each([
    [{ hostPort: 80 }, { hostPort: 80 }, taken],
    [{ hostPort: 80 }, { hostPort: 81 }, 'ok'],
    [{ hostPort: 80 }, { hostPort: 80, protocol: 'UDP' }, 'ok'],
    [{ hostPort: 80, protocol: 'TCP' }, { hostPort: 80 }, taken],
    [{ hostPort: 80, hostIP: '10.0.0.1' }, { hostPort: 80, hostIP: '10.0.0.2' }, 'ok'],
    [{ hostPort: 80, hostIP: '10.0.0.1' }, { hostPort: 80, hostIP: '10.0.0.1' }, taken],
    [{ hostPort: 80, hostIP: '10.0.0.1' }, { hostPort: 80 }, taken],
    [{ hostPort: 80, hostIP: '0.0.0.0' }, { hostPort: 80, hostIP: '10.0.0.2' }, taken],
    [{ hostPort: 80 }, { containerPort: 80 }, 'ok'],
  ])('%j with %j in use: %s', (requested, used, expected) => {
    expect(runFilter(requested, used)).toBe(expected)
  })

  it('requires every requested port to be free', () => {
    const two = makePod('p', makePortsSpec({ hostPort: 80 }, { hostPort: 81 }))
    expect(
      getFilterResults(
        scheduleOn(two, {
          nodes: [makeNode('a')],
          pods: [makePod('r', { nodeName: 'a', ...makePortsSpec({ hostPort: 81 }) })],
        }),
      ).a,
    ).toBe(taken)
  })

  it('frees a port as soon as any pod that uses it is removed', () => {
    const makePodWithPort = (name: string, priority: number) =>
      makePod(name, { nodeName: 'a', priority, ...makePortsSpec({ hostPort: 80 }) })
    const incoming = makePod('p', { priority: 10, ...makePortsSpec({ hostPort: 80 }) })
    const { preemption } = scheduleOn(incoming, {
      nodes: [makeNode('a')],
      pods: [makePodWithPort('low', 1), makePodWithPort('high', 100)],
    })
    expect(preemption!.candidates).toEqual([{ node: 'a', victims: ['default/low'], numPDBViolations: 0 }])
  })

  it('is skipped for pods without host ports', () => {
    const isSkipped = (spec: object) =>
      scheduleOn(makePod('p', spec), { nodes: [makeNode('a')] }).preFilter.skipped.includes('NodePorts')
    expect(isSkipped(makePortsSpec({ containerPort: 80 }))).toBe(true)
    expect(isSkipped(makePortsSpec({ hostPort: 0 }))).toBe(true)
    expect(isSkipped(makePortsSpec({ hostPort: 80 }))).toBe(false)
    expect(isSkipped({ hostNetwork: true, ...makePortsSpec({ containerPort: 80 }) })).toBe(false)
    expect(
      isSkipped({ initContainers: [makeContainer({}, { restartPolicy: 'Always', ports: [{ hostPort: 80 }] })] }),
    ).toBe(false)
    expect(isSkipped({ initContainers: [makeContainer({}, { ports: [{ hostPort: 80 }] })] })).toBe(true)
  })
})
