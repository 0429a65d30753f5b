/** A field that would change what happens either works or says "not modelled". */
import type { FieldType } from '../src/apiserver/schema/parse-struct-definition.ts'
import { describe, expect, it } from 'vitest'
import { getStruct } from '../src/apiserver/schema/struct-registry.ts'
import { UNMODELLED_FIELDS } from '../src/apiserver/validation/unmodelled-fields.ts'
import { startCluster } from '../src/index.ts'

const base = startCluster({ nodes: 2 })

const createPodSpec = (spec: object, container: object = {}) => ({
  containers: [{ name: 'web', image: 'nginx:1.29', ...container }],
  ...spec,
})

function openCluster() {
  const cluster = base.checkpoint()
  const apply = (object: object) => cluster.kubectl('apply -f -', JSON.stringify(object))
  return {
    cluster,
    apply,
    read: async (line: string) => (await cluster.kubectl(line)).output.trim(),
    applyPod: (name: string, spec: object, container: object = {}) =>
      apply({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: createPodSpec(spec, container) }),
  }
}

const createWorkload = (kind: string, podSpec: object, spec: object = {}) => ({
  apiVersion: 'apps/v1',
  kind,
  metadata: { name: 'web' },
  spec: {
    selector: { matchLabels: { app: 'web' } },
    template: { metadata: { labels: { app: 'web' } }, spec: podSpec },
    ...spec,
  },
})

describe('fields without effect', () => {
  it('are all fields of the API', () => {
    const findMissing = (type: FieldType, [step, ...rest]: string[]): string[] => {
      if (step === undefined || type.is === 'map') return []
      if (type.is === 'list') return findMissing(type.of, [step, ...rest])
      return step.split('|').flatMap(name => {
        const field = type.is === 'struct' ? getStruct(type.of).byName.get(name) : undefined
        return field ? findMissing(field.type, rest) : [name]
      })
    }
    const paths = Object.entries(UNMODELLED_FIELDS).flatMap(([kind, specs]) =>
      Object.entries(specs).flatMap(([spec, rules]) => rules.map(([fields]) => ({ kind, path: `${spec}.${fields}` }))),
    )
    expect(paths.flatMap(({ kind, path }) => findMissing({ is: 'struct', of: kind }, path.split('.')))).toEqual([])
  })

  it('are accepted with a warning that has their path', async () => {
    const { applyPod } = openCluster()
    const { code, errors } = await applyPod(
      'web',
      { securityContext: { fsGroup: 2000 }, volumes: [{ name: 'data', emptyDir: {} }] },
      { volumeMounts: [{ name: 'data', mountPath: '/data', readOnly: true, subPathExpr: '$(HOSTNAME)' }] },
    )
    expect(code).toBe(0)
    expect(errors.match(/(?<=^Warning: not modelled: )[^:]+/gm)).toEqual([
      'spec.securityContext.fsGroup',
      'spec.containers[0].volumeMounts[0].subPathExpr',
    ])
  })

  it('warn about a change that adds one, and not about later changes', async () => {
    const { cluster, apply } = openCluster()
    await apply(createWorkload('StatefulSet', createPodSpec({})))
    expect((await cluster.kubectl(`patch sts web -p '{"spec":{"minReadySeconds":5}}'`)).errors).toContain(
      'not modelled: spec.minReadySeconds',
    )
    expect((await cluster.kubectl('set image sts web web=nginx:1.28')).errors).toBe('')
  })

  it('include a whole NetworkPolicy', async () => {
    const policy = { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'deny' } }
    expect(await openCluster().apply({ ...policy, spec: { podSelector: {} } })).toMatchObject({
      code: 0,
      errors: expect.stringContaining('Warning: not modelled: NetworkPolicy'),
    })
  })

  it('exclude the defaults', async () => {
    const { cluster, apply } = openCluster()
    const podSpec = createPodSpec({}, { readinessProbe: { httpGet: { port: 80 } } })
    const results = [
      await apply(createWorkload('Deployment', podSpec)),
      await apply(createWorkload('DaemonSet', podSpec)),
      await apply(createWorkload('StatefulSet', podSpec)),
      await cluster.kubectl('run box --image=nginx'),
      await cluster.kubectl('create cronjob tick --image=busybox --schedule="0 * * * *"'),
      await cluster.kubectl('expose deployment web --port=80 --type=LoadBalancer'),
    ]
    expect(results.map(({ errors }) => errors).join('')).toBe('')
  })
})

describe('a pod with nodeName', () => {
  const big = { resources: { requests: { cpu: '3' } } }
  const critical = { nodeName: 'node-1', priorityClassName: 'system-node-critical' }
  const getStatus = 'get pod second -o jsonpath="{.status.phase} {.status.reason}"'

  it('fails with OutOfcpu if it does not fit, and stays so after the kubelet restarts', async () => {
    const { cluster, applyPod, read } = openCluster()
    await applyPod('first', { nodeName: 'node-1' }, big)
    await applyPod('second', { nodeName: 'node-1' }, big)
    cluster.pass(5_000)
    expect(await read('get pods --no-headers')).toMatch(/first +1\/1 +Running.*\nsecond +0\/1 +OutOfcpu/)
    expect(await read('describe pod second')).toContain(
      "Pod was rejected: Node didn't have enough resource: cpu, requested: 3000, used: 3000, capacity: 4000",
    )
    await cluster.kubectl('delete pod first')
    cluster.stop('node-1')
    cluster.start('node-1')
    cluster.pass(20_000)
    expect(await read(getStatus)).toBe('Failed OutOfcpu')
    await applyPod('third', { nodeName: 'node-1' }, big)
    await cluster.kubectl('delete pod second')
    cluster.pass(5_000)
    expect(await read('get pods --no-headers')).toMatch(/^third +1\/1 +Running[^\n]*$/)
  })

  it.each([
    ['NodeAffinity', { nodeSelector: { disk: 'ssd' } }, {}],
    ['NodePorts', {}, { ports: [{ containerPort: 80, hostPort: 80 }] }],
    ['OutOfmemory', {}, { resources: { requests: { memory: '5Gi' } } }],
    ['OutOfephemeral-storage', {}, { resources: { requests: { 'ephemeral-storage': '1Gi' } } }],
    ['PodOSNotSupported', { os: { name: 'windows' } }, big],
    ['NodeAffinity', { ...critical, nodeSelector: { disk: 'ssd' } }, big],
  ])('fails with %s', async (reason, spec, container) => {
    const { cluster, applyPod, read } = openCluster()
    await applyPod('first', { nodeName: 'node-1' }, container)
    await applyPod('second', { nodeName: 'node-1', ...spec }, container)
    cluster.pass(5_000)
    expect(await read(getStatus)).toBe(`Failed ${reason}`)
  })

  it('runs without an extended resource that the node lacks', async () => {
    const { cluster, applyPod, read } = openCluster()
    await applyPod('second', { nodeName: 'node-1' }, { resources: { limits: { 'example.com/licence': '1' } } })
    cluster.pass(10_000)
    expect(await read(getStatus)).toBe('Running')
  })

  it('waits for room if it is critical, and fails only if no eviction would help', async () => {
    const { cluster, applyPod, read } = openCluster()
    await applyPod('first', { nodeName: 'node-1' }, big)
    expect((await applyPod('second', critical, big)).errors).toBe('')
    cluster.pass(5_000)
    expect(await read(getStatus)).toBe('Pending')
    expect(await read('describe pod second')).toContain('not modelled: a real kubelet evicts')

    await cluster.kubectl('delete pod first')
    cluster.pass(20_000)
    expect(await read(getStatus)).toBe('Running')

    await applyPod('third', critical, big)
    cluster.pass(5_000)
    expect(await read('describe pod third')).toMatch(/UnexpectedAdmissionError.*\[\(res: cpu, q: 2000\), \]/)
  })

  it('is replaced only a few times', async () => {
    const { cluster, apply, read } = openCluster()
    await apply(createWorkload('Deployment', createPodSpec({ nodeName: 'node-1' }, big), { replicas: 2 }))
    cluster.pass(120_000)
    expect(cluster.list('pods')).toHaveLength(10)
    expect(await read('get events')).toContain('not modelled: a real ReplicaSet keeps creating pods')
    await cluster.kubectl('delete deployment web')
    cluster.pass(60_000)
    expect(cluster.list('pods')).toEqual([])
  })
})

describe('a pod for another operating system', () => {
  it('is scheduled and then rejected, for its field or its label', async () => {
    const { cluster, applyPod, read } = openCluster()
    await applyPod('field', { os: { name: 'windows' } })
    await cluster.kubectl('run label --image=nginx --labels=kubernetes.io/os=windows')
    await applyPod('linux', { os: { name: 'linux' } })
    cluster.pass(10_000)
    expect(await read('get pods')).toMatch(/PodOSNotSupported.*\n.*PodOSSelectorNodeLabelDoesNotMatch.*\n.*Running/)
  })

  it.each(['Deployment', 'StatefulSet', 'DaemonSet'])('is replaced only a few times by a %s', async kind => {
    const { cluster, apply, read } = openCluster()
    await apply(createWorkload(kind, createPodSpec({ os: { name: 'windows' } })))
    cluster.pass(300_000)
    expect(await read('get events')).toContain('keeps creating pods that fail with PodOSNotSupported')
  })
})

describe('a postStart hook', () => {
  async function runHook(postStart: object, ms: number) {
    const opened = openCluster()
    await opened.applyPod('web', {}, { lifecycle: { postStart } })
    opened.cluster.pass(ms)
    return opened
  }
  const script = (text: string) => ({ exec: { command: ['/bin/sh', '-c', text] } })

  it('runs in the container', async () => {
    const { read } = await runHook(script('echo Hello > /usr/share/message'), 10_000)
    expect(await read('exec web -- cat /usr/share/message')).toBe('Hello')
    expect(await read('get pod web')).toMatch(/1\/1 +Running +0/)
  })

  it('restarts the container if it fails', async () => {
    const { read } = await runHook(script('exit 1'), 60_000)
    expect(await read('get pod web')).toMatch(/0\/1 +CrashLoopBackOff +[23]/)
    expect(await read('get events')).toContain('FailedPostStartHook')
  })

  it('delays readiness', async () => {
    const { cluster, read } = await runHook({ sleep: { seconds: 20 } }, 15_000)
    expect(await read('get pod web')).toMatch(/0\/1 +ContainerCreating/)
    cluster.pass(15_000)
    expect(await read('get pod web')).toMatch(/1\/1 +Running/)
  })

  it('does not prevent deletion if it never ends', async () => {
    const { cluster, read } = await runHook(script('sleep infinity'), 60_000)
    expect(await read('get pod web')).toMatch(/0\/1 +ContainerCreating/)
    await cluster.kubectl('delete pod web')
    expect(cluster.list('pods')).toEqual([])
  })

  it('says so if its command is unknown', async () => {
    const { read } = await runHook({ exec: { command: ['/app/warm-up'] } }, 10_000)
    expect(await read('get events')).toContain("not modelled: the postStart hook's command")
  })
})

it('gives a container its hostname and its resources in the unit of the divisor', async () => {
  const { cluster, applyPod, read } = openCluster()
  const env = [{ name: 'CPU', valueFrom: { resourceFieldRef: { resource: 'requests.cpu', divisor: '1m' } } }]
  await applyPod('web', { hostname: 'front' }, { env, resources: { requests: { cpu: '250m' } } })
  cluster.pass(10_000)
  expect(await read(`exec web -- sh -c 'hostname; echo $CPU'`)).toBe('front\n250')
})

it('accepts session affinity', async () => {
  const spec = { ports: [{ port: 80 }], sessionAffinity: 'ClientIP' }
  const { errors } = await openCluster().apply({ apiVersion: 'v1', kind: 'Service', metadata: { name: 'web' }, spec })
  expect(errors).toBe('')
})

describe('kubectl', () => {
  it('lists its context', async () => {
    const { read } = openCluster()
    expect(await read('config get-contexts')).toBe(
      'CURRENT   NAME     CLUSTER   AUTHINFO   NAMESPACE\n*         podium   podium    podium',
    )
    expect(await read('config get-contexts -o name')).toBe('podium')
  })

  it("replaces a Service's selector", async () => {
    const { cluster, read } = openCluster()
    await cluster.kubectl('create service clusterip web --tcp=80')
    expect(await read('set selector service web track=green,tier=front')).toBe('service/web selector updated')
    expect(await read('get service web -o jsonpath={.spec.selector}')).toBe('{"tier":"front","track":"green"}')
  })

  it('reads the health endpoints, which fail without etcd', async () => {
    const { cluster, read } = openCluster()
    expect(await read('get --raw /livez/etcd')).toBe('ok')
    expect(await read('get --raw "/readyz?verbose"')).toMatch(/\[\+\]etcd ok\nreadyz check passed$/)
    cluster.stop('etcd-1')
    expect((await cluster.kubectl('get --raw /livez')).errors).toMatch(/InternalError.*\[-\]etcd failed/)
    expect(await read('get --raw /livez/ping')).toBe('ok')
  })
})
