/** `podium recording --from-audit` of each release wrote night.story, and printed the directive that night.md shortens. */
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { buildRecordingSteps } from '#live/recording'
import { parseRecording } from '#live/recording-file'
import { readNarration, renderRecordingPage } from '../../packages/kubernetes/src/commands/recording/render-html.ts'
import { FIXTURES, readText } from '../talk/create-clone.ts'
import { compileFixture } from './compile-fixture.ts'

const PROJECT = join(FIXTURES, '0.14.0/project')
const RECORDING = readText(PROJECT, 'night.story')

it('reads every change of a recording, with its writer', () => {
  const summaries = buildRecordingSteps(RECORDING, []).steps.map(({ summary }) => summary)

  expect(parseRecording(RECORDING).changes).toHaveLength(RECORDING.trim().split('\n').length - 1)
  expect(summaries.slice(3, 7)).toEqual([
    'kubectl → Deployment/shop',
    'deployment-controller → ReplicaSet/96c678c46',
    'replicaset-controller → Pod/x5kfk',
    'kube-scheduler → Pod/x5kfk',
  ])
  expect(summaries.at(-1)).toBe('kubelet → Pod/visitor')
})

it('plays it on a slide with the same captions', async () => {
  const { open } = await compileFixture('0.14.0/project/night.md')

  expect(open('the-shop-starts')?.content).toMatch(/<Scene name="cluster-story".*We create the shop.*A Service finds/s)
})

it('exports it as a page with one figure for each caption', async () => {
  const narration = await readNarration(join(PROJECT, 'night.md'), 'night.story')
  const page = await renderRecordingPage(RECORDING, narration)

  expect(page.match(/<figure>/g)).toHaveLength(5)
  expect(page).toMatch(/We create the shop\..*A Service finds the pods\./s)
})

it('reads and plays a recording of 0.15.0', async () => {
  const recording = readText(FIXTURES, '0.15.0/project/night.story')
  const summaries = buildRecordingSteps(recording, []).steps.map(({ summary }) => summary)
  const { open } = await compileFixture('0.15.0/project/night.md')

  expect(parseRecording(recording).changes).toHaveLength(15)
  expect(summaries.slice(3)).toEqual([
    'kubectl → Deployment/shop',
    'deployment-controller → ReplicaSet/96c678c46',
    'replicaset-controller → Pod/x5kfk',
    'kube-scheduler → Pod/x5kfk',
    'kubelet → Pod/x5kfk',
  ])
  expect(open('the-shop-starts')?.content).toMatch(/<Scene name="cluster-story".*We create the shop.*Its pod gets/s)
})
