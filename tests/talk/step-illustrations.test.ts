import type { Deployment, Pod } from '#cluster/objects'
import type { WatchChart } from '../../packages/scenes/src/frames/chart-types.ts'
import type { IllustrationFrame } from '../../packages/scenes/src/illustration/frame-parts.ts'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { switchNode } from '#cluster/kubelet'
import { createFromManifest, joinNode, kubectl, list, operate, pass } from '#cluster/simulation'
import { listCaptionIds } from '#compiler/inputs'
import { findTalkCaptions } from '../../packages/cli/src/slidev/borrow-captions.ts'
import watch from '../../packages/components/src/watch/etcd-watch.ts'
import { measureText } from '../../packages/scenes/src/draw/text-metrics.ts'
import {
  createExampleCluster,
  DEPLOYMENT_MANIFEST,
  EXAMPLE_NODES,
  running,
} from '../../packages/scenes/src/frames/example-cluster.ts'
import { playScene } from '../../packages/scenes/src/frames/play.ts'
import { getPodLetter } from '../../packages/scenes/src/frames/pod-letters.ts'
import { addCaptions } from '../../packages/scenes/src/illustration/frame-parts.ts'
import { CLUSTER_IP, EXTERNAL_IP, POD_B_IP } from '../../talk/components/illustrations/addresses.ts'
import { facts as checks } from '../../talk/components/illustrations/five-checks.ts'
import { asks, chosen, jars, shop } from '../../talk/components/illustrations/node-jars/story.ts'
import { drawYourGoal } from '../../talk/components/illustrations/your-goal.ts'
import loadBalancer from '../../talk/scenes/load-balancer.ts'
import { getCaptionedFrames, getIllustrationFrames, ILLUSTRATION_VIEWS } from './illustration-frames.ts'

const file = readFileSync(join(import.meta.dirname, '../../snippets/web.yaml'), 'utf8')
const drawTag =
  (component: string, props = {}) =>
  (language: 'en' | 'fr') =>
    getCaptionedFrames(component, props, language)!
const illustrations: Record<string, (language: 'en' | 'fr') => IllustrationFrame[]> = {
  ...Object.fromEntries(
    ILLUSTRATION_VIEWS.filter(({ component, props }) => getIllustrationFrames(component, props, 'en')).map(
      ({ component, props }) => [listCaptionIds({ component, props })[0], drawTag(component, props)],
    ),
  ),
  'ControlLoop with pods': drawTag('ControlLoop', { there: ['A', 'C'], writes: ['N'] }),
  'MarkedFile': language => addCaptions(drawYourGoal(language, file), findTalkCaptions('MarkedFile', {}, language)),
}

describe.each(Object.entries(illustrations))('illustration %s', (_, draw) => {
  it.each(['en', 'fr'] as const)('has large type, short captions and text for screen readers (%s)', language => {
    const frames = draw(language)
    const small = frames
      .flatMap(({ parts }) => parts.filter(({ typed }) => !typed).flatMap(({ shapes }) => shapes.flat()))
      .flatMap(shape => (shape.is === 'text' && (shape.size ?? 18) < 18 ? [shape.text] : []))
    expect(small).toEqual([])
    expect(frames.filter(({ caption, altText }) => !caption && !altText)).toEqual([])
    expect(
      frames.flatMap(({ caption = '' }) =>
        caption.split(/\s+/).filter(word => /[\p{L}\p{N}]/u.test(word)).length > 12 ? [caption] : [],
      ),
    ).toEqual([])
  })

  it.each(['en', 'fr'] as const)('has captions that fit on one line (%s)', language => {
    expect(
      draw(language).flatMap(({ caption = '' }) => (measureText(caption, 24, 560) > 868 ? [caption] : [])),
    ).toEqual([])
  })

  it('has unique part IDs in each step', () => {
    for (const { parts, overlays = [] } of draw('en'))
      expect(new Set([...parts, ...overlays].map(({ id }) => id)).size).toBe(parts.length + overlays.length)
  })
})

/** Maps a Deployment's pods to their nodes, excluding terminating pods. */
function getPodPlacements(cluster: ReturnType<typeof createExampleCluster>, name: string) {
  return Object.fromEntries(
    list<Pod>(cluster, 'pods')
      .filter(({ metadata }) => metadata.name!.startsWith(name) && !metadata.deletionTimestamp)
      .map(({ metadata, spec }) => [getPodLetter(metadata.name!.split('-').at(-1)!), spec.nodeName]),
  )
}

it('jars: placement, the unschedulable shop and rescheduling match the simulator', () => {
  expect(jars.map(({ name, cpu, lid = false }) => [name, cpu, lid])).toEqual(
    EXAMPLE_NODES.map(({ node, capacity, taints = [] }) => [node, Number(capacity.cpu), taints.length > 0]),
  )
  const cluster = createExampleCluster({ serviceType: 'NodePort' })
  // Two CPUs are requested on each of four nodes. On node-2, the neighbours' shop requests them.
  for (const { name, promised } of jars.filter(({ name, promised }) => promised && name !== chosen)) {
    kubectl(cluster, {
      method: 'POST',
      path: '/api/v1/namespaces/default/pods',
      body: {
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name: `other-${name}` },
        spec: {
          nodeName: name,
          containers: [
            { name: 'other', image: 'nginx', resources: { requests: { cpu: String(promised), memory: '1Gi' } } },
          ],
        },
      },
    })
  }
  pass(cluster, 20_000)
  createFromManifest(cluster, DEPLOYMENT_MANIFEST.replaceAll('web', 'shop').replace('replicas: 3', 'replicas: 1'))
  pass(cluster, 20_000)
  createFromManifest(cluster, DEPLOYMENT_MANIFEST)
  pass(cluster, 20_000)
  expect(Object.values(getPodPlacements(cluster, 'shop'))).toEqual([chosen])
  expect(getPodPlacements(cluster, 'web')).toEqual({ A: 'node-1', B: chosen, C: 'node-4' })

  const updatedShop = structuredClone(
    list<Deployment>(cluster, 'deployments').find(({ metadata }) => metadata.name === 'shop')!,
  )
  Object.assign(updatedShop.spec!.template.spec!.containers[0]!, {
    image: 'nginx:1.27',
    resources: { requests: { cpu: String(shop.asks), memory: '1Gi' } },
  })
  kubectl(cluster, {
    method: 'PUT',
    path: '/apis/apps/v1/namespaces/default/deployments/shop',
    body: updatedShop as never,
  })
  pass(cluster, 10_000)
  const waiting = list<Pod>(cluster, 'pods').find(({ spec }) => !spec.nodeName)!
  expect(waiting.status!.conditions![0]!.message).toContain(shop.refusal)
  joinNode(cluster, { capacity: { cpu: String(shop.cpu), memory: '16Gi', pods: '110' } })
  pass(cluster, 60_000)
  expect(Object.values(getPodPlacements(cluster, 'shop'))).toEqual([shop.node])

  switchNode(cluster, chosen, 'stop').forEach(operation => operate(cluster, operation))
  pass(cluster, 400_000)
  const { A, C, B, ...fresh } = getPodPlacements(cluster, 'web')
  expect([A, B, C, ...Object.values(fresh)]).toEqual(['node-1', undefined, 'node-4', shop.node])
  expect(shop.cpu - shop.asks).toBe(asks)
}, 60_000)

it('checks: validation, defaults and resource version match the API server', () => {
  const cluster = running()
  expect(() =>
    createFromManifest(cluster, DEPLOYMENT_MANIFEST.replaceAll('web', 'shop').replace('replicas: 3', 'replicas: -1')),
  ).toThrow(checks.refusal)
  const [pod] = list<Pod>(cluster, 'pods')
  expect(pod!.spec.tolerations!.map(({ tolerationSeconds }) => tolerationSeconds)).toEqual([
    checks.seconds,
    checks.seconds,
  ])
  // The next slide continues from this number.
  for (const language of ['en', 'fr'] as const)
    expect(JSON.stringify(illustrations.FiveChecks!(language).at(-1)!.parts)).toContain(`vision ${checks.number}"`)
  expect((playScene(watch)[2]!.chart as WatchChart).revisions.at(-1)!.number).toBe(checks.number)
})

it('addresses: B’s IP and the ClusterIP match the simulator', () => {
  const cluster = running({ serviceType: 'NodePort' })
  const pods = list<Pod>(cluster, 'pods').map(({ metadata, status }) => [
    getPodLetter(metadata.name!.split('-').at(-1)!),
    status!.podIP,
  ])
  expect(pods).toContainEqual(['B', POD_B_IP])
  expect(JSON.stringify(list(cluster, 'services'))).toContain(`"clusterIP":"${CLUSTER_IP}"`)
})

it.each([
  ['OrderOrGoal', ['Imperative', 'Declarative', 'desired state']],
  ['MarkedFile', ['manifest', 'kind: Deployment', 'requests:']],
  ['FirstCard', ['object', 'spec', 'status']],
  ['ControlLoop', ['observe', 'compare', 'act', 'reconciliation', 'API server']],
  ['WrongChain', ['watches']],
  ['FiveChecks', ['toleration lasts 300 s', 'revision 74']],
  ['NodeJars/question', ['allocatable', 'requested', 'taint']],
  ['NodeJars/no-room', ['Pending', 'FailedScheduling']],
  ['ServiceAddress', ['ClusterIP', 'CoreDNS', 'label']],
  ['PodStartup', ['CRI', 'CNI', 'Pending', 'Ready']],
  ['EtcdKeys/members', ['quorum', 'snapshot']],
])('the printed pages of %s use the Kubernetes terms', (name, terms) => {
  const frames = illustrations[name]!('en')
  const printed = frames.some(({ isPrinted }) => isPrinted)
    ? frames.filter(({ isPrinted }) => isPrinted)
    : frames.slice(-1)
  const text = printed
    .flatMap(({ caption, parts }) => [
      caption,
      ...parts.flatMap(({ shapes }) => shapes.flat()).map(shape => (shape.is === 'text' ? shape.text : '')),
    ])
    .join(' ')
    .replace(/\s+/g, ' ')
  expect(terms.filter(term => !text.includes(term))).toEqual([])
})

function listTexts({ parts }: IllustrationFrame) {
  return parts.flatMap(({ shapes }) => shapes.flat()).filter(shape => shape.is === 'text')
}

it('prints the steps before and after the old shop is removed', () => {
  expect(illustrations['NodeJars/no-room']!('en').map(({ isPrinted }) => Boolean(isPrinted))).toEqual([
    false,
    true,
    true,
    true,
  ])
})

/** Returns, for each step, which of the labels it shows. */
function listShownLabels(name: string, labels: string[]): string[][] {
  return illustrations[name]!('en').map(frame => {
    const texts = listTexts(frame).map(({ text }) => text)
    return labels.filter(label => texts.join(' ').includes(label))
  })
}

it('refuses a request, then plants the first clue, then stores B', () => {
  const labels = ['Invalid value', 'Clue 1', 'wait 5 minutes', 'revision 74']

  expect(listShownLabels('FiveChecks', labels)).toEqual([[], labels.slice(0, 1), labels.slice(1, 3), labels.slice(1)])
})

it.each(['en', 'fr'] as const)('recalls both clues in the words that planted them (%s)', language => {
  const readNote = (name: string, id: string) => {
    const { parts } = illustrations[name]!(language).at(-1)!
    return listTexts({ parts: parts.filter(part => part.id === id) }).map(({ text }) => text)
  }

  expect(readNote('PowerCut', 'clue-0')).toEqual(['300 s', ...readNote('FiveChecks', 'clue')])
  expect(readNote('PowerCut', 'clue-1')).toEqual(readNote('NodeJars/no-room', 'clue'))
  expect(readNote('PowerCut', 'clue-1')).toHaveLength(2)
})

it('gets a load balancer from the cloud, then writes its address on the Service and lets visitors in', () => {
  const steps = illustrations.CloudControllers!('en').map(frame => ({
    addresses: listTexts(frame).filter(({ text }) => text === EXTERNAL_IP).length,
    hasTraffic: frame.parts.some(({ shapes }) => shapes.flat().some(shape => shape.is === 'path' && shape.flows)),
  }))

  expect(steps).toEqual([
    { addresses: 0, hasTraffic: false },
    { addresses: 1, hasTraffic: false },
    { addresses: 2, hasTraffic: true },
  ])
})

it('gives the load balancer the address that the simulator’s cloud does', () => {
  expect(playScene(loadBalancer).at(-1)!.cloud!.balancer!.address).toBe(EXTERNAL_IP)
})

it('keeps the load balancer while the control plane is down, and fails visitors only once a node is lost', () => {
  expect(listShownLabels('ControlPlaneOutage', ['load balancer', '~67%'])).toEqual([
    ['load balancer'],
    ['load balancer'],
    ['load balancer'],
    ['load balancer', '~67%'],
  ])
})

it('shows the offerings, then a managed one, then who runs each kind', () => {
  expect(listShownLabels('WhoRunsWhat', ['138', 'The provider', 'You alone'])).toEqual([
    ['138'],
    ['The provider'],
    ['The provider', 'You alone'],
  ])
})

it.each([
  ['en', /^These four /],
  ['fr', /^Tous les quatre /],
] as const)('says only of the boxes around the API server that they never talk (%s)', (language, subject) => {
  const { parts, caption } = illustrations.WrongChain!(language).at(-1)!

  expect(caption).toMatch(subject)
  expect(parts.filter(({ id }) => id.startsWith('lines-'))).toHaveLength(4)
})

describe('the market’s cases', () => {
  it.each(['en', 'fr'] as const)('gives the most common products as the author’s experience (%s)', language => {
    const { caption, altText } = illustrations.MarketCases!(language).at(-1)!

    for (const text of [caption, altText]) expect(text).toMatch(/Baconnier’s experience|expérience de Pierre Baconnier/)
  })

  it('shows OVH’s offerings, then the distributions', () => {
    const labels = ['OpenStack', 'Platform9', 'OpenShift', 'bought CoreOS', 'Pivotal', 'Rancher']

    expect(listShownLabels('MarketCases', labels)).toEqual([labels.slice(0, 2), labels])
  })
})

it('shows the KCNA, then the two roles with a link to the course, then the CKS and a command', () => {
  const labels = ['KCNA', 'CKAD', 'administrator', 'CKS', 'minikube start']
  const links = illustrations['ExamPaths/roles']!('en').map(({ parts }) => parts.flatMap(({ href }) => href ?? []))
  const course = 'https://training.linuxfoundation.org/training/kubernetes-fundamentals/'

  expect(listShownLabels('ExamPaths/roles', labels)).toEqual([labels.slice(0, 1), labels.slice(0, 3), labels])
  expect(links).toEqual([[], [course], [course]])
})

it.each([
  ['EtcdKeys', 'members'],
  ['ExamPaths', 'roles'],
])('%s draws the same steps without its view', (component, view) => {
  expect(getIllustrationFrames(component, {}, 'en')).toEqual(getIllustrationFrames(component, { view }, 'en'))
})

it.each([
  [['One'], ['One', 'One', 'One']],
  [
    ['One', 'Two', 'Three', 'Four'],
    ['One', 'Two', 'Three'],
  ],
])('keeps an illustration’s steps if the slide has the captions %j', (captions, shown) => {
  const steps = addCaptions(getIllustrationFrames('EtcdKeys', {}, 'en')!, captions)

  expect(steps.map(({ caption }) => caption)).toEqual(shown)
})
