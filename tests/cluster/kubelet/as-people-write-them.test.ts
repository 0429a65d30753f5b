/** Pods as tutorials and beginners write them: what is missing keeps them from starting, and what is there runs. */
import type { ContainerStatus } from '../../../cluster/objects.ts'
import type { World } from './world.ts'
import { describe, expect, it } from 'vitest'
import { createPod, eventsAbout, podNamed, startWorld } from './world.ts'

const script = (text: string) => ({ image: 'busybox:1.28', command: ['sh', '-c', text] })
const statusOf = (world: World, name: string): ContainerStatus => podNamed(world, name).status!.containerStatuses![0]!
function waiting(world: World, name: string) {
  return (statusOf(world, name).state as { waiting?: { reason: string, message?: string } }).waiting
}

function createMap({ ask }: World, name: string, data: object): void {
  ask('POST', '/api/v1/namespaces/default/configmaps', {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name },
    data,
  })
}

describe('a pod that refers to something missing', () => {
  it('has a container whose environment can\'t be made, until it can', () => {
    const world = startWorld()
    createPod(world, 'web', {
      container: { env: [{ name: 'A', valueFrom: { configMapKeyRef: { name: 'settings', key: 'a' } } }] },
    })
    createPod(world, 'api', { container: { envFrom: [{ secretRef: { name: 'password' } }] } })
    createPod(world, 'easy', { container: { envFrom: [{ configMapRef: { name: 'settings', optional: true } }] } })
    world.pass(5_000)
    expect(waiting(world, 'web')).toEqual({
      reason: 'CreateContainerConfigError',
      message: 'configmap "settings" not found',
    })
    expect(waiting(world, 'api')).toEqual({
      reason: 'CreateContainerConfigError',
      message: 'secret "password" not found',
    })
    expect(eventsAbout(world, 'web').join('\n')).toContain('Failed Error: configmap "settings" not found')
    expect(podNamed(world, 'easy').status!.phase).toBe('Running')
    createMap(world, 'settings', { b: '1' })
    world.pass(31_000)
    expect(waiting(world, 'web')!.message).toBe('couldn\'t find key a in ConfigMap default/settings')
    world.ask('PATCH', '/api/v1/namespaces/default/configmaps/settings', { data: { a: '1' } })
    world.pass(31_000)
    expect(podNamed(world, 'web').status!.phase).toBe('Running')
  })

  it('waits for its volumes', () => {
    const world = startWorld()
    createPod(world, 'web', { volumes: [{ name: 'config', configMap: { name: 'site' } }] })
    createPod(world, 'db', { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'disk' } }] })
    world.pass(5_000)
    expect([waiting(world, 'web'), waiting(world, 'db')]).toEqual([
      { reason: 'ContainerCreating' },
      { reason: 'ContainerCreating' },
    ])
    expect(eventsAbout(world, 'web')[0]).toMatch(
      /^FailedMount MountVolume\.SetUp failed for volume "config" : configmap "site" not found ×\d$/,
    )
    expect(eventsAbout(world, 'db')[0]).toContain('error processing PVC default/disk')
    createMap(world, 'site', {})
    world.pass(15_000)
    expect(podNamed(world, 'web').status!.phase).toBe('Running')
  })
})

it('another image of a pod is started in its place', () => {
  const world = startWorld()
  createPod(world, 'web')
  world.pass(4_000)
  const { spec } = podNamed(world, 'web')
  const use = (image: string) =>
    world.ask('PATCH', '/api/v1/namespaces/default/pods/web', {
      spec: { containers: [{ ...spec.containers[0], image }] },
    })
  use('nginx:1.161')
  world.pass(4_000)
  expect(waiting(world, 'web')!.reason).toMatch(/^ErrImagePull|ImagePullBackOff$/)
  use('nginx:1.16.1')
  world.pass(6_000)
  expect(statusOf(world, 'web')).toMatchObject({ ready: true, restartCount: 1, image: 'nginx:1.16.1' })
  expect(eventsAbout(world, 'web')).toContain('Killing Container web definition changed, will be restarted')
})

it('an image that nobody knows runs as a plain server on the ports of its container', () => {
  const world = startWorld()
  const port = { containerPort: 3000 }
  createPod(world, 'shop', {
    image: 'example.com/shop:7',
    container: {
      ports: [port],
      command: ['sh', '-c', 'node server.js'],
      livenessProbe: { httpGet: { path: '/healthz', port: 3000 }, periodSeconds: 1 },
    },
  })
  world.pass(10_000)
  expect(statusOf(world, 'shop')).toMatchObject({ ready: true, restartCount: 0 })
})

it('an init container waits for a Service', () => {
  const world = startWorld()
  const wait = 'until nslookup db.$(cat /var/run/secrets/kubernetes.io/serviceaccount/namespace).svc.cluster.local; '
    + 'do echo waiting for db; sleep 2; done'
  createPod(world, 'web', { automountServiceAccountToken: true, initContainers: [{ name: 'wait', ...script(wait) }] })
  world.pass(10_000)
  expect(podNamed(world, 'web').status!.phase).toBe('Pending')
  world.ask('POST', '/api/v1/namespaces/default/services', {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'db' },
    spec: { ports: [{ port: 5432 }] },
  })
  world.pass(8_000)
  expect(podNamed(world, 'web').status!.phase).toBe('Running')
})

describe('a script', () => {
  const logOf = (world: World, name: string, options = ''): string =>
    world.ask('GET', `/api/v1/namespaces/default/pods/${name}/log${options}`)

  it.each([
    [
      'date; echo "Hello from the Kubernetes cluster"',
      /^\w{3} Nov \d\d \d\d:\d\d:\d\d UTC 2026\nHello from the Kubernetes cluster\n$/,
    ],
    ['for i in 1 2 3; do echo $i; done', /^1\n2\n3\n$/],
    ['i=1; while [ $i -le 3 ]; do echo "no $i"; i=$((i+1)); done', /^no 1\nno 2\nno 3\n$/],
    ['for n in $(seq 2); do echo \'$n\' $n; done; echo $HOSTNAME', /^\$n 1\n\$n 2\nscript\n$/],
    ['ls /; echo done', /^not modelled: what this program prints: ls \/\ndone\n$/],
  ])('%s', (text, said) => {
    const world = startWorld()
    createPod(world, 'script', { restartPolicy: 'Never', container: script(text) })
    world.pass(5_000)
    expect(logOf(world, 'script')).toMatch(said)
    expect(podNamed(world, 'script').status!.phase).toBe('Succeeded')
  })

  it('counts for ever', () => {
    const world = startWorld()
    createPod(world, 'counter', {
      container: script('i=0; while true; do echo "$i: $(date +%S)"; i=$((i+1)); sleep 1; done'),
    })
    world.pass(5_000)
    const lines = logOf(world, 'counter')
      .trim()
      .split('\n')
      .map(line => line.split(': ').map(Number) as [number, number])
    expect(lines.length).toBeGreaterThan(2)
    expect(lines.map(([count]) => count)).toEqual(lines.map((_, index) => index))
    expect(lines[2]![1] - lines[0]![1]).toBe(2)
    expect(logOf(world, 'counter', '?sinceSeconds=2').trim().split('\n')).toHaveLength(2)
  })

  it('reads variables from where the pod says', () => {
    const world = startWorld()
    createMap(world, 'settings', { level: 'very' })
    const env = [
      { name: 'LEVEL', valueFrom: { configMapKeyRef: { name: 'settings', key: 'level' } } },
      { name: 'POD', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
      { name: 'A', value: 'b' },
    ]
    createPod(world, 'print', {
      image: 'busybox',
      restartPolicy: 'Never',
      container: { env, command: ['echo'], args: ['$(LEVEL) $(POD) $(NONE) $(A)'] },
    })
    world.pass(5_000)
    expect(logOf(world, 'print')).toBe('very print $(NONE) b\n')
  })
})

describe('a liveness probe', () => {
  it('finds a file as long as the program keeps it', () => {
    const world = startWorld()
    createPod(world, 'live', {
      container: {
        ...script('touch /tmp/healthy; sleep 30; rm -f /tmp/healthy; sleep 600'),
        livenessProbe: { exec: { command: ['cat', '/tmp/healthy'] }, initialDelaySeconds: 5, periodSeconds: 5 },
      },
    })
    world.pass(30_000)
    expect(eventsAbout(world, 'live').join('\n')).not.toContain('Unhealthy')
    world.pass(20_000)
    expect(eventsAbout(world, 'live').join('\n')).toContain(
      'Liveness probe failed: cat: can\'t open \'/tmp/healthy\': No such file or directory',
    )
  })

  it('that asks a program\'s own client finds it well', () => {
    const world = startWorld()
    createPod(world, 'redis', {
      image: 'redis:7',
      container: { livenessProbe: { exec: { command: ['redis-cli', 'ping'] }, periodSeconds: 1 } },
    })
    world.pass(12_000)
    expect(statusOf(world, 'redis')).toMatchObject({ ready: true, restartCount: 0 })
  })
})

describe('a command in a container', () => {
  const run = (world: World, pod: string, ...words: string[]) => {
    const { says, code } = world.ask(
      'POST',
      `/api/v1/namespaces/default/pods/${pod}/exec?container=web&${words.map(word => `command=${encodeURIComponent(word)}`).join('&')}`,
      {},
      { 'x-exec': '1' },
    ) as { says: { text: string }[], code: number }
    return [says.map(({ text }) => text).join(''), code]
  }

  it('finds what the pod has been given, and what its containers share', () => {
    const world = startWorld()
    createMap(world, 'site', { 'app.conf': 'level=3\n' })
    const volumes = [{ name: 'config', configMap: { name: 'site' } }, { name: 'box', emptyDir: {} }]
    const volumeMounts = [{ name: 'config', mountPath: '/etc/site' }, { name: 'box', mountPath: '/box' }]
    createPod(world, 'web', {
      volumes,
      initContainers: [{ name: 'first', ...script('echo made > /box/it'), volumeMounts }],
      container: {
        ...script('sleep 600'),
        volumeMounts,
        env: [
          { name: 'A', value: 'x' },
          { name: 'B', value: '$(A)-$(C)' },
        ],
      },
    })
    world.pass(8_000)
    expect(run(world, 'web', 'sh', '-c', 'cat /etc/site/* /box/it; echo $B; exit 4')).toEqual([
      'level=3\nmade\nx-$(C)\n',
      4,
    ])
  })

  it('changes what probes find', () => {
    const world = startWorld()
    createPod(world, 'web', {
      container: {
        ...script('touch /tmp/ok; sleep 600'),
        readinessProbe: { exec: { command: ['cat', '/tmp/ok'] }, periodSeconds: 1, failureThreshold: 1 },
      },
    })
    world.pass(8_000)
    expect(statusOf(world, 'web').ready).toBe(true)
    run(world, 'web', 'rm', '/tmp/ok')
    world.pass(3_000)
    expect(statusOf(world, 'web').ready).toBe(false)
  })
})

it('a container that may not be root doesn\'t start as root, and one that takes too much memory is ended', () => {
  const world = startWorld()
  createPod(world, 'strict', { container: { securityContext: { runAsNonRoot: true } } })
  createPod(world, 'greedy', {
    restartPolicy: 'Never',
    container: { ...script('tail /dev/zero'), resources: { limits: { memory: '50Mi' } } },
  })
  world.pass(8_000)
  expect(waiting(world, 'strict')).toMatchObject({
    reason: 'CreateContainerConfigError',
    message: expect.stringContaining('container has runAsNonRoot and image will run as root'),
  })
  expect(statusOf(world, 'greedy').state).toMatchObject({ terminated: { exitCode: 137, reason: 'OOMKilled' } })
})
