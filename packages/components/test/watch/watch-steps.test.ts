// @module-tag slow
/** How a watch divides its commands into steps, and what it keeps out of them. */
import type { Scene } from '#scenes/input'
import { describe, expect, it } from 'vitest'
import { readMessages } from '#client/catalogs'
import { createTranslator } from '#client/translate'
import { playInput, playScene, prepareAndPlay } from '#scenes/play'
import { drawPortraitScene, drawScene } from '../../src/draw-scene.ts'
import { getTagInput } from '../../src/scene-tags.ts'
import scene from '../../src/watch/etcd-watch.ts'
import { drawInEnglish } from '../chart-timing.ts'
import { getWatchCaptions, listCharts, playCards } from './play-watch-steps.ts'
import { listTexts } from './watch-texts.ts'

const SETS = { name: 'sets', resource: 'replicasets' }
const PODS = { name: 'pods' }
const SET_IMAGE = 'kubectl set image deployment/tea nginx=nginx:1.28'

const createDeployment = (replicas: number) => `kubectl create deployment tea --image=nginx:1.27 --replicas=${replicas}`

describe('a rolling update', () => {
  const playRollout = (watchers: unknown[], replicas = 3) =>
    getWatchCaptions({ watchers, setup: [createDeployment(replicas)], writes: [SET_IMAGE] }, 'en')

  it('goes new up, new pod Ready, old down, old at 0', async () => {
    expect(await playRollout([SETS, PODS])).toEqual([
      expect.stringContaining('kubectl changes the image field of Deployment tea.'),
      expect.stringContaining('creates ReplicaSet tea v2.'),
      expect.stringMatching(/reports that pod [A-Z] is Running\./),
      expect.stringContaining('scales ReplicaSet tea v1 down to 2.'),
      expect.stringContaining('scales ReplicaSet tea v1 down to 1.'),
      expect.stringContaining('The rollout is complete: 3 pods run nginx:1.28.'),
    ])
  })

  it('gives each change of size a step, and status updates the rest', async () => {
    const charts = await listCharts({ watchers: [SETS], setup: [createDeployment(2)], writes: [SET_IMAGE] })

    expect(
      charts
        .map(({ cards }) => cards.find(({ isNew }) => isNew)!)
        .map(({ subject, details }) => ({ subject, change: details[0] })),
    ).toEqual([
      { subject: 'Deployment tea', change: 'image: nginx:1.28' },
      { subject: 'ReplicaSet tea v2', change: 'created' },
      { subject: 'ReplicaSet tea v2', change: 'ready: 0 → 1' },
      { subject: 'ReplicaSet tea v1', change: 'replicas: 2 → 1' },
      { subject: 'ReplicaSet tea v2', change: 'replicas: 1 → 2' },
      { subject: 'ReplicaSet tea v1', change: 'replicas: 1 → 0' },
    ])
  })

  it.each([1, 2, 5])('scales the old ReplicaSet down, with %i replicas and busy watchers', async replicas => {
    const others = [
      { name: 'running', fieldSelector: 'status.phase=Running' },
      { name: 'events', resource: 'events' },
    ]
    expect((await playRollout([SETS, PODS, ...others], replicas)).join()).toContain('scales ReplicaSet tea v1 down')
  })

  describe.each([[[SETS]], [[SETS, PODS]]])('for the watchers %j', watchers => {
    it.each([
      [10, '25%', '25%'],
      [3, 0, 1],
      [2, 1, 1],
      [4, '100%', 0],
    ])(
      'takes %i old replicas to 0, with maxSurge %s and maxUnavailable %s',
      async (replicas, maxSurge, maxUnavailable) => {
        const patch = JSON.stringify({ spec: { strategy: { rollingUpdate: { maxSurge, maxUnavailable } } } })
        const setup = [createDeployment(replicas), `kubectl patch deployment tea -p '${patch}'`]

        expect((await playCards({ watchers, setup, writes: [SET_IMAGE] })).join()).toMatch(
          /ReplicaSet tea v1: replicas: \d → 0/,
        )
      },
    )
  })

  it('numbers the ReplicaSets if an undo swaps old and new', async () => {
    const writes = [SET_IMAGE, 'kubectl rollout undo deployment/tea']
    const cards = await playCards({ watchers: [SETS], setup: [createDeployment(1)], writes })

    expect(cards.join()).toMatch(/tea v1: replicas: 1 → 0.*tea v2: replicas: 1 → 0/)
  })
})

// An author's `captions` rely on these numbers.
it.each([
  ['kubectl set image deployment/tea nginx=nginx:1.28', [{ resource: 'deployments' }], 2],
  ['kubectl set image deployment/tea nginx=nginx:1.28', [{ resource: 'replicasets' }, { offline: [1] }], 6],
  ['kubectl set image deployment/tea nginx=nginx:nope', [{ resource: 'replicasets' }, {}], 5],
  ['kubectl scale deployment tea --replicas=5', [{}], 4],
  ['kubectl scale deployment tea --replicas=1', [{ resource: 'replicasets' }], 3],
  ['kubectl delete deployment tea', [{ resource: 'replicasets' }, { fieldSelector: 'status.phase=Running' }], 5],
  ['kubectl drain node-2', [{}], 6],
  ['kubectl label pods --all app-', [{ labelSelector: 'app=tea' }], 5],
  ['kubectl run a --image=nginx', [{ fieldSelector: 'status.phase=Running' }], 4],
  ['kubectl set image deployment/tea nginx=nginx:1.28', [{ resource: 'replicasets' }, { resource: 'deployments' }], 6],
  ['kubectl cordon node-1', [{ resource: 'nodes' }], 2],
])('keeps the number of steps of %s for %j', async (command, selections, count) => {
  const watchers = selections.map((selection, index) => ({ name: `watcher ${index}`, ...selection }))
  const props = { watchers, setup: [createDeployment(3)], writes: [command], captions: ['First'] }

  expect(await listCharts(getTagInput('EtcdWatch', props))).toHaveLength(count)
})

it.each(['en', 'fr'])('keeps the reason for DELETED beside a long name (%s)', async language => {
  const input = {
    watchers: [{ name: 'kubectl get pods -l app=tea -w', labelSelector: 'app=tea' }, { name: 'audit' }],
    setup: [createDeployment(1)],
    writes: ['kubectl label pods -l app=tea app-'],
  }
  expect((await getWatchCaptions(input, language))[0]).toMatch(/^kubectl .* DELETED.*s[eé]lect/)
})

it('lets only the API server delete from etcd', async () => {
  const input = { watchers: [PODS], setup: ['kubectl run a --image=nginx'], writes: ['kubectl delete pod a'] }
  expect((await getWatchCaptions({ ...input, hasCaptions: true }, 'en')).at(-1)).toContain(
    'has the API server delete pod a.',
  )
})

it.each([
  ['job a --image=busybox -- date', /Job a is complete/],
  [`cronjob a --image=busybox --schedule='* * * * *' -- date`, /Job a-\d+ is complete/],
  ['job a --image=busybox -- false', /reports that pod [A-Z] is in Error/],
])('shows the result of kubectl create %s', async (command, result) => {
  const input = { watchers: [{ name: 'jobs', resource: 'jobs' }, PODS], writes: [`kubectl create ${command}`] }
  expect((await getWatchCaptions(input, 'en')).join()).toMatch(result)
})

it.each([
  ['endpointslices', 'kubectl scale deployment tea --replicas=3', 'endpoints: A, B, C'],
  ['nodes', 'kubectl cordon node-1', 'taints: NoSchedule'],
  ['deployments', 'kubectl rollout restart deployment/tea', 'restartedAt: 15:00:10'],
])('shortens a long change to %s', async (resource, command, change) => {
  const setup = [createDeployment(2), 'kubectl expose deployment tea --port=80']
  expect((await playCards({ resource, watchers: [PODS], setup, writes: [command] })).join()).toContain(`: ${change} |`)
})

it.each([
  ['kubectl delete pod B', 'Terminating'],
  ['kubectl scale deployment web --replicas=2', 'replicas: 1 → 2'],
])('has the state on etcd’s card after %s, in French and on a phone', async (command, state) => {
  const frames = await prepareAndPlay(scene, { continues: true, writes: [command] })
  const french = createTranslator('fr', readMessages('fr'))

  for (const drawings of [drawScene(frames, french), drawPortraitScene(frames, french).drawings]) {
    const cards = drawings.flatMap(({ parts }) => parts).filter(({ id }) => id.startsWith('card/'))
    expect(cards.flatMap(listTexts).map(({ text }) => text)).toContain(state)
  }
})

describe('a write without a revision', () => {
  const input = {
    resource: 'configmaps',
    watchers: [{ name: 'reloader' }],
    setup: ['kubectl create configmap tea'],
    files: {
      'stale.yaml': `{ apiVersion: v1, kind: ConfigMap, metadata: { name: tea, resourceVersion: '1' } }`,
      'two.yaml': ['new', 'tea']
        .map(name => `{ apiVersion: v1, kind: ConfigMap, metadata: { name: ${name} } }`)
        .join('\n---\n'),
    },
  }

  it.each([
    ['! kubectl replace -f stale.yaml', 'kubectl | 409 Conflict: has been modified'],
    ['! kubectl label configmap tea a=2', '- | kubectl: already has a value'],
    ['kubectl patch configmap tea -p {}', 'kubectl | configmaps/tea: no change'],
  ])('is one step with no event: %s', async (command, result) => {
    const writes = ['kubectl label configmap tea a=1', command]

    expect((await playCards({ ...input, writes })).slice(1)).toEqual([`${result} | -`])
    expect(await listCharts({ ...input, writes })).toHaveLength(3)
  })

  it.each([
    ['kubectl create configmap new --dry-run=server', 'The request changes nothing'],
    ['kubectl create configmap new --dry-run=client', 'The command writes nothing'],
    ['kubectl label configmap tea none-', 'The command writes nothing'],
  ])('claims no object for %s', async (command, caption) => {
    const captions = await getWatchCaptions({ ...input, writes: [command] }, 'en')
    expect(captions).toEqual([expect.stringContaining(caption)])
  })

  it('ends a drain that a budget blocks, if it is marked', async () => {
    const spec = 'spec: { minAvailable: 1, selector: { matchLabels: { app: tea } } }'
    const files = { 'a.yaml': `{ apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: { name: a }, ${spec} }` }
    const setup = [createDeployment(1), 'kubectl apply -f a.yaml']
    const play = (write: string) => playCards({ resource: 'nodes', watchers: [PODS], files, setup, writes: [write] })

    const unmarked = await play('kubectl drain node-2')
    expect(unmarked).toHaveLength(2)
    expect(await play('! kubectl drain node-2')).toEqual([
      ...unmarked,
      expect.stringMatching(/429 TooManyRequests: disruption budget/),
    ])
  })

  it.each([
    ['! kubectl run b --image=nginx', '403 Forbidden: exceeded quota'],
    ['! kubectl apply -f a.yaml', '422 Invalid: may not change'],
  ])('starts with the cause of %s', async (command, error) => {
    const spec = 'spec: { containers: [{ name: a, image: nginx, args: [private] }] }'
    const files = { 'a.yaml': `{ apiVersion: v1, kind: Pod, metadata: { name: a }, ${spec} }` }
    const setup = ['kubectl create quota small --hard=pods=1', 'kubectl run a --image=nginx']

    const [step] = await playCards({ watchers: [PODS], files, setup, writes: [command] })
    expect(step).toContain(error)
    expect(step).not.toContain('private')
  })

  it('is the only step of a refused Service, although the API server allocates an address first', async () => {
    const create = 'kubectl create service clusterip shop --tcp=80'
    const cards = await playCards({
      watchers: [{ name: 'dns', resource: 'services' }],
      setup: [create],
      writes: [`! ${create}`],
    })
    expect(cards).toEqual([expect.stringContaining('409 AlreadyExists')])
  })

  it('follows the revisions of a command that fails halfway', async () => {
    const cards = await playCards({ ...input, writes: ['! kubectl create -f two.yaml'] })
    expect(cards).toEqual(['kubectl | ConfigMap new: created | ADDED', expect.stringContaining('409 AlreadyExists')])
  })
})

describe('the talk’s controls', () => {
  it('start B in the cluster of the talk’s fifth step', async () => {
    const talk = playScene(scene)[4]!.chart!
    const [start, ...others] = await listCharts({ continues: true, writes: [] })
    const earlier = start!.cards.flatMap(({ revisions, isNew }) => (isNew ? [] : revisions))

    expect(talk).toMatchObject({ pod: 'B', revisions: earlier.map(number => ({ number })) })
    expect(start!.cards.map(({ subject }) => subject)).toEqual(['pod B', 'pod B', 'pod B'])
    expect([start!.command, others]).toEqual(['', []])
  })

  it('take B as a name, more than six writes, and writes that fail', async () => {
    const labels = Array.from({ length: 6 }, (_, index) => `kubectl label pod B a${index}=b`)
    const charts = await listCharts({
      continues: true,
      writes: [...labels, 'kubectl delete pod x', 'etcdctl get a'],
    })

    const cards = charts.map(chart => chart.cards.at(-1)!)

    expect(cards[0]).toMatchObject({ subject: 'pod B', writer: { name: 'kubelet', panel: 3 } })
    expect(cards.slice(-3).map(({ subject, details }) => `${subject}: ${details[0]}`)).toEqual([
      'pod B: label a5=b',
      '404 NotFound: not found',
      'kubectl: only kubectl is supported, not etcdctl',
    ])
  })

  it('don’t claim that nobody watches nodes', async () => {
    const frames = await prepareAndPlay(scene, { continues: true, writes: ['kubectl drain node-2'] })
    expect(drawInEnglish(frames)[1]!.caption).toContain('This slide watches only pods.')
  })
})

describe('the frames and errors', () => {
  const VALUES = /hunter|aHVudGVy|private/
  const createSecret = (fields: string, metadata = '') =>
    `# private\n{ apiVersion: v1, kind: Secret, metadata: { name: db, ${metadata} }, ${fields} }`
  const createConfigMap = (text: string) =>
    `{ apiVersion: v1, kind: ConfigMap, metadata: { name: app }, data: { app.conf: ${text} } }`
  const files = {
    'one.yaml': createSecret('stringData: { password: hunter1 }'),
    'two.yaml': createSecret('stringData: { password: hunter2 }'),
    'copy.yaml': createSecret('stringData: { password: hunter1 }', 'annotations: { copy: hunter1 }'),
    'type.yaml': createSecret('type: other, stringData: { password: hunter2 }'),
    'raw.yaml': createSecret('data: { password: hunter2! }'),
    'broken.yaml': createSecret('stringData: { password: "hunter2 }'),
    'a.yaml': createConfigMap('private-1'),
    'b.yaml': createConfigMap('private-2'),
  }
  const watchers = ['secrets', 'configmaps'].map(resource => ({ name: resource, resource }))
  const setup = ['kubectl apply -f one.yaml', 'kubectl apply -f a.yaml']

  it.each([
    ['workingDir: /private', 'workingDir'],
    // The file's name in the command is no reason to show a value.
    ['workingDir: next.yaml', 'workingDir'],
    ['env: [{ name: private }]', 'env'],
    ['image: nginx:1.28', 'image: nginx:1.28'],
  ])('have a file’s value only for a harmless field: %s', async (field, change) => {
    const container = `{ name: nginx, ${field.startsWith('image') ? '' : 'image: nginx:1.27, '}${field} }`
    const template = `{ metadata: { labels: { app: tea } }, spec: { containers: [${container}] } }`
    const spec = `{ selector: { matchLabels: { app: tea } }, template: ${template} }`
    const cards = await playCards({
      watchers: [SETS],
      files: {
        'next.yaml': `{ apiVersion: apps/v1, kind: Deployment, metadata: { name: tea, labels: { app: tea } }, spec: ${spec} }`,
      },
      setup: [createDeployment(1)],
      writes: ['kubectl replace -f next.yaml'],
    })

    expect(cards[0]).toBe(`kubectl | Deployment tea: ${change} | -`)
  })

  /** With and without `! `. */
  function playBothForms(command: string) {
    const play = (write: string) => playInput(scene as Scene, { watchers, files, setup, writes: [write] })
    return Promise.all([play(command), play(`! ${command}`)])
  }

  it.each([
    'kubectl apply -f two.yaml',
    'kubectl apply -f copy.yaml',
    'kubectl apply -f b.yaml',
    'kubectl create secret generic s --from-literal=a=hunter2 --from-literal "b=a hunter"',
    'kubectl create secret generic s --from-file=b.yaml',
    `kubectl patch secret db -p '{"stringData": {"password": "hunter2"}}'`,
    `kubectl apply -f -\n${files['two.yaml']}`,
    'kubectl apply -f type.yaml',
    'kubectl apply -f broken.yaml',
  ])('quote neither a Secret nor a file: %s', async command => {
    const chapters = await playBothForms(command)

    expect(chapters.filter(({ frames }) => frames.length > 0)).toHaveLength(1)
    expect(JSON.stringify(chapters)).not.toMatch(VALUES)
  })

  it.each([
    'kubectl create secret docker-registry s --docker-username=a --docker-password hunter2',
    `kubectl patch secret/db --patch='{"data": {"password": "hunter2!"}}'`,
    'kubectl apply -f raw.yaml',
  ])('don’t pass a limit of the simulator off as a failure: %s', async command => {
    const chapters = await playBothForms(command)

    for (const { problem } of chapters) expect(problem).toContain('not modelled')
    expect(JSON.stringify(chapters)).not.toMatch(VALUES)
  })
})
