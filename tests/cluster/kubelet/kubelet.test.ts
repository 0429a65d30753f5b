import { describe, expect, it } from 'vitest'
import { createPod, eventsAbout, isThere, podNamed, startWorld } from './world.ts'

describe('a kubelet', () => {
  it('registers its node, which is Ready, and renews its lease', () => {
    const world = startWorld({
      kubelet: { labels: { disk: 'ssd' }, capacity: { cpu: '8', memory: '16Gi', pods: '110' } },
    })
    const node = world.ask('GET', '/api/v1/nodes/node-1')
    expect(node.metadata.labels).toMatchObject({ 'kubernetes.io/hostname': 'node-1', 'disk': 'ssd' })
    expect(node.status.allocatable.cpu).toBe('8')
    expect(
      node.status.conditions.map(({ type, status, reason }: Record<string, string>) => `${type} ${status} ${reason}`),
    ).toEqual([
      'MemoryPressure False KubeletHasSufficientMemory',
      'DiskPressure False KubeletHasNoDiskPressure',
      'PIDPressure False KubeletHasSufficientPID',
      'Ready True KubeletReady',
    ])
    expect(eventsAbout(world, 'node-1')).toContain('NodeReady Node node-1 status is now: NodeReady')
    const renewed = () =>
      Date.parse(
        world.ask('GET', '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/node-1').spec.renewTime,
      )
    const first = renewed()
    world.pass(30_000)
    expect(renewed() - first).toBeGreaterThanOrEqual(20_000)
  })

  it('brings a pod over ContainerCreating to Running and Ready', () => {
    const world = startWorld()
    createPod(world, 'web')
    world.pass(500)
    const creating = podNamed(world, 'web').status!
    expect(creating).toMatchObject({
      phase: 'Pending',
      hostIP: '10.0.0.11',
      containerStatuses: [{ state: { waiting: { reason: 'ContainerCreating' } } }],
    })
    expect(creating.podIP).toBeUndefined()
    expect(creating.conditions).toContainEqual(
      expect.objectContaining({
        type: 'Ready',
        status: 'False',
        reason: 'ContainersNotReady',
        message: 'containers with unready status: [web]',
      }),
    )
    world.pass(1_500)
    const running = podNamed(world, 'web').status!
    expect(running).toMatchObject({
      phase: 'Running',
      podIP: '10.244.1.2',
      containerStatuses: [{ ready: true, started: true, restartCount: 0 }],
    })
    expect(running.conditions!.every(({ status }) => status === 'True')).toBe(true)
    expect(eventsAbout(world, 'web')).toEqual([
      'Pulling Pulling image "nginx:1.29"',
      'Pulled Successfully pulled image "nginx:1.29" in 1.235s (1.235s including waiting). Image size: 72188133 bytes.',
      'Created Container created',
      'Started Container started',
    ])
  })

  it('pulls an image once, one after the other', () => {
    const world = startWorld()
    createPod(world, 'first')
    createPod(world, 'second', { image: 'redis:8' })
    world.pass(5_000)
    createPod(world, 'third')
    world.pass(2_000)
    expect(eventsAbout(world, 'second').find(text => text.includes('including waiting'))).toMatch(
      /in 899ms \(2\.\d+s including/,
    )
    expect(eventsAbout(world, 'third')[0]).toBe(
      'Pulled Container image "nginx:1.29" already present on machine and can be accessed by the pod',
    )
  })

  it('ends a deleted pod, then lets it go', () => {
    const world = startWorld()
    createPod(world, 'web')
    createPod(world, 'deaf', { image: 'busybox', container: { command: ['sleep', '3600'] } })
    world.pass(4_000)
    world.ask('DELETE', '/api/v1/namespaces/default/pods/web')
    world.ask('DELETE', '/api/v1/namespaces/default/pods/deaf')
    world.pass(500)
    expect(eventsAbout(world, 'web').at(-1)).toBe('Killing Stopping container web')
    expect(podNamed(world, 'web').status).toMatchObject({
      phase: 'Succeeded',
      containerStatuses: [{ state: { terminated: { exitCode: 0 } } }],
    })
    world.pass(1_500)
    expect([isThere(world, 'web'), isThere(world, 'deaf')]).toEqual([false, true])
    // Process 1 of its container doesn't hear TERM: it is killed when its 30 seconds are over.
    world.pass(27_500)
    expect(isThere(world, 'deaf')).toBe(true)
    world.pass(3_000)
    expect(isThere(world, 'deaf')).toBe(false)
  })
})

describe('logs', () => {
  const log = (name: string, query = '') => `/api/v1/namespaces/default/pods/${name}/log${query}`

  it('are what the container has said, also the one before', () => {
    const world = startWorld()
    createPod(world, 'tick', {
      image: 'busybox:1.37',
      container: { command: ['sh', '-c', 'while true; do echo tick; sleep 2; done'] },
    })
    createPod(world, 'crash', {
      image: 'busybox:1.37',
      container: { command: ['sh', '-c', 'echo "no database"; sleep 1; exit 1'] },
    })
    world.pass(8_000)
    expect(world.ask('GET', log('tick'))).toMatch(/^(?:tick\n){3,4}$/)
    expect(world.ask('GET', log('tick', '?tailLines=1'))).toBe('tick\n')
    expect(world.ask('GET', log('crash', '?previous=true'))).toBe('no database\n')
    expect(() => world.ask('GET', log('tick', '?previous=true'))).toThrow(
      'previous terminated container \\"web\\" in pod \\"tick\\" not found',
    )
  })

  it.each([
    ['had ended', 'echo first', 1],
    ['is still ending', 'echo first; sleep 60', 0],
  ])('are the new pod\'s where one of the same name %s', (_, script, gracePeriodSeconds) => {
    const world = startWorld()
    const run = (text: string) =>
      createPod(world, 'job', {
        image: 'busybox:1.37',
        restartPolicy: 'Never',
        container: { command: ['sh', '-c', text] },
      })
    run(script)
    world.pass(4_000)
    expect(world.ask('GET', log('job'))).toBe('first\n')
    world.ask('DELETE', '/api/v1/namespaces/default/pods/job', { gracePeriodSeconds })
    world.pass(gracePeriodSeconds * 3_000)
    run('echo second')
    world.pass(4_000)
    expect(world.ask('GET', log('job'))).toBe('second\n')
  })

  it('aren\'t there before the container starts', () => {
    const world = startWorld()
    createPod(world, 'web')
    expect(() => world.ask('GET', log('web'))).toThrow(
      'container \\"web\\" in pod \\"web\\" is waiting to start: ContainerCreating',
    )
  })
})
