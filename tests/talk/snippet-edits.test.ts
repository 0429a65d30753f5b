import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { getIllustrationName, listIllustrationFiles } from '../../packages/cli/src/illustration-files.ts'
import {
  listDeploymentEdits,
  listNodeEdits,
} from '../../packages/kubernetes/src/deck/snippet-edits/list-snippet-edits.ts'
import { FIXED_VALUES } from '../../packages/kubernetes/src/deck/snippet-edits/story-values.ts'
import { SCENE_FOLDERS } from '../../packages/kubernetes/src/talk-paths.ts'
import { DEPLOYMENT_MANIFEST } from '../../packages/scenes/src/frames/example-cluster.ts'

const NODES = readFileSync('snippets/nodes.yaml', 'utf8')

const editManifest = (from: string, to: string) => listDeploymentEdits(parse(DEPLOYMENT_MANIFEST.replace(from, to)))
const editNodes = (from: string, to: string) => listNodeEdits(parse(NODES.replace(from, to)))

it.each([
  ['cpu: 2', 'cpu: 2000m'],
  ['1Gi', '1024Mi'],
  ['image: nginx', 'image: registry.example:5000/library/nginx:1.27'],
])('accepts %j written as %j', (from, to) => {
  expect(editManifest(from, to)).toEqual([])
})

it.each([
  ['cpu: 2', 'cpu: 500m', 'cpu changed from 2 to 500m', 'Les deux CPU libres', 'B requests 0.2 CPUs'],
  ['1Gi', '2Gi', 'memory changed from 1Gi to 2Gi', 'B requests 1 GiB', '`1Gi` is 1,073,741,824 bytes'],
  ['replicas: 3', 'replicas: 5', 'replicas changed from 3 to 5', 'three identical pods', 'three etcd members'],
  ['image: nginx', 'image: httpd', 'image changed from nginx to httpd', 'It runs nginx.', 'It runs httpd.'],
])('finds the text that still has %j', (from, to, description, outdated, other) => {
  const edits = editManifest(from, to)

  expect(edits.map(edit => edit.description)).toEqual([description])
  expect([outdated, other].map(text => edits[0]!.isContradictedBy({}, text))).toEqual([true, false])
})

it('finds the pictures that still show a node as it was', () => {
  const listPictures = (from: string, to: string) => {
    const edits = editNodes(from, to)
    const pictures = ['UsageOrRequests', 'preemption', 'first-visit']
    return pictures.filter(name => edits.some(edit => edit.isContradictedBy(FIXED_VALUES[name]!, '')))
  }

  expect(listPictures('cpu: 8, memory: 16Gi', 'cpu: 8, memory: 32Gi')).toEqual([])
  expect(listPictures('node-1, cpu: 4', 'node-1, cpu: 6')).toEqual(['UsageOrRequests', 'preemption'])
  expect(listPictures('node-4', 'big-1')).toEqual(['preemption', 'first-visit'])
})

it('lists only pictures that exist', () => {
  const folders = ['components', 'components/illustrations', ...SCENE_FOLDERS, 'talk/diagrams']
  const names = folders.flatMap(folder => readdirSync(folder).map(file => file.split('.')[0]))
  names.push(...listIllustrationFiles().map(getIllustrationName))
  expect(Object.keys(FIXED_VALUES).filter(key => !names.includes(key.split('/')[0]))).toEqual([])
})

it('reports a node rule, which the scheduler’s slides ignore', () => {
  const edit = listDeploymentEdits({
    spec: { template: { spec: { containers: [{}], nodeSelector: { disk: 'ssd' } } } },
  }).at(-1)!
  const pictures = Object.keys(FIXED_VALUES).filter(name => edit.isContradictedBy(FIXED_VALUES[name]!, ''))

  expect(edit.description).toBe('nodeSelector was added')
  expect(pictures).toEqual(['MarkedFile/web.yaml', 'NodeJars/question', 'scheduler-decision'])
})
