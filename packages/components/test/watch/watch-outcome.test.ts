// @module-tag slow
import { expect, it } from 'vitest'
import { stringify } from 'yaml'
import { getWatchCaptions } from './play-watch-steps.ts'

const SHOP = 'kubectl create deployment shop --image=nginx --replicas=3'

async function getLastCaption(input: object): Promise<string | undefined> {
  return (await getWatchCaptions({ watchers: [{ name: 'audit' }], ...input }, 'en')).at(-1)
}

function createDeployment(name: string, replicas: number): string {
  const template = { metadata: { labels: { app: name } }, spec: { containers: [{ name, image: 'nginx' }] } }
  const spec = { replicas, selector: { matchLabels: { app: name } }, template }
  return `---\n${stringify({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec })}`
}

it.each([
  [
    'kubectl scale deployment shop --replicas=5',
    'The ReplicaSet wants 5 pods and had 3, so the controller created D and E.',
  ],
  ['kubectl delete deployment shop', 'The owner was deleted, so the garbage collector deleted A, B and C.'],
  [
    'kubectl run web --image=nginx',
    expect.stringMatching(/^kubectl created pod web, which is now Running on node-\d\.$/),
  ],
  ['kubectl run web --image=nginx:doesnotexist', expect.stringMatching(/^The image can’t be pulled/)],
])('ends %s with what it has caused', async (write, caption) => {
  const input = { watchers: [{ name: 'ReplicaSet controller' }], setup: [SHOP], writes: [write] }

  expect(await getLastCaption(input)).toEqual(caption)
})

it('calls a pod a replacement only within its workload', async () => {
  const files = {
    'before.yaml': createDeployment('blue', 1) + createDeployment('green', 0),
    'after.yaml': createDeployment('blue', 0) + createDeployment('green', 1),
  }
  const input = { files, setup: ['kubectl apply -f before.yaml'], writes: ['kubectl apply -f after.yaml'] }

  expect(await getLastCaption(input)).toBe('The ReplicaSet controller deleted A. The ReplicaSet controller created B.')
})

it('mentions the deleted pods if only some are replaced', async () => {
  const input = { setup: [SHOP, 'kubectl run solo --image=nginx'], writes: ['kubectl delete pod solo A'] }

  expect(await getLastCaption(input)).toBe('kubectl deleted A and solo. The ReplicaSet controller created D.')
})

it('names the namespace of a pod whose name is also in another', async () => {
  const input = {
    watchers: [{ name: 'audit', namespace: '*' }],
    setup: ['kubectl create namespace dev', 'kubectl run web --image=nginx', 'kubectl run web -n dev --image=nginx'],
    writes: ['kubectl delete pod web -n dev'],
  }

  expect(await getLastCaption(input)).toMatch(/^kubectl deleted pod web \(dev\)/)
})
