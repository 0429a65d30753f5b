// @module-tag full
import type { Exercise } from '#compiler/exercises'
import type { HostRequest, LiveView, RequestName, RequestPayload } from '../../../packages/live/src/ui/protocol.ts'
import { gzipSync } from 'node:zlib'
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { parseExercise } from '#compiler/exercises'
import { readMessages } from '../../../packages/client/src/locales/read.ts'
import { readBuiltInExercises } from '../../../packages/kubernetes/src/vite/exercises.ts'
import { createClusterHost } from '../../../packages/live/src/ui/host.ts'
import { playWithCheckpoints } from '../../../packages/scenes/src/frames/play.ts'
import theBoard from '../../../talk/scenes/the-board.ts'

const exercises = readBuiltInExercises('en')
const getExercise = (id: string) => exercises.find(exercise => exercise.id === id)!

let cluster: string
beforeAll(() => {
  cluster = gzipSync(playWithCheckpoints(theBoard).clusters.at(-1)!).toString('base64')
})

/** Starts an exercise as a page does. */
async function open(task: Exercise, hidesCauses = true) {
  let view: LiveView
  const host = createClusterHost(
    next => (view = next),
    async language => readMessages(language),
  )
  onTestFinished(() => host.driver()?.end())
  const ask = <N extends RequestName>(name: N, payload: RequestPayload<N>) =>
    host.answer({ call: 0, name, payload } as HostRequest, () => {})
  const beginning = { name: '', cluster, frames: [], step: 0 }
  await ask('practise', { beginning, task, language: 'en', isTall: false, hidesCauses })
  return {
    ask,
    getView: () => view,
    getState: (id: string) => view.switches.find(each => each.id === id)?.state,
    /** The drawing, the switches and the Objects tab. */
    readScreen: () => JSON.stringify([view.drawing, view.switches, view.exercise?.objects]),
  }
}

it.each([false, true])('draws the Service that an exercise is about (portrait: %s)', async isTall => {
  const { ask, getView } = await open(getExercise('nobody-answers'))
  await ask('setLayout', { isTall })
  expect(getView().drawing.parts.map(({ id }) => id)).toContainEqual(expect.stringContaining('Service/shop'))
})

/** What would give each diagnostic exercise away. */
const CAUSES: Record<string, RegExp> = {
  'comes-back': /ReplicaSet\/old-\w+"\]/,
  'typo': /ngnix|no image|ImagePull/,
  'roll-back': /1\.72|no image|ImagePull/,
  'nobody-answers': /shpo/,
  'never-ready': /"probe port"/,
  'too-big': /"cpu request"/,
  'keep-out': /repair=yes/,
  'quota': /"5\/5"/,
  'who-deletes': /app=shop/,
  'nobody-home': /"off"|--failure/,
}

describe('the built-in exercises', () => {
  it.each(Object.entries(CAUSES))('%s hides its cause until everything is revealed', async (id, cause) => {
    const { ask, readScreen } = await open(getExercise(id))
    expect(readScreen()).not.toMatch(cause)
    await ask('inspect', ['*'])
    expect(readScreen()).toMatch(cause)
  })

  const withoutCause = exercises.map(({ id }) => id).filter(id => !CAUSES[id])
  it.each(withoutCause)('%s has no cause to hide', async id => {
    expect((await open(getExercise(id))).readScreen()).not.toMatch(/unknown|inspectCommand/)
  })
})

it('reveals an object when its details are printed, and not its neighbours', async () => {
  const { ask, readScreen, getView } = await open(getExercise('nobody-answers'))
  await ask('type', 'kubectl get svc,pods')
  expect(readScreen()).not.toContain('shpo')
  await ask('type', getView().exercise!.objects[0]!.inspectCommand!)
  expect(readScreen()).toContain('app=shpo')
  expect(readScreen()).not.toContain('app=shop')
  await ask('type', 'k get po --show-labels')
  expect(readScreen()).toContain('app=shop')
})

it('reveals an object when its editor is opened', async () => {
  const { ask, readScreen } = await open(getExercise('typo'))
  await ask('fields', 'Deployment/shop')
  expect(readScreen()).toContain('ngnix')
})

it('reveals one switch at a time, when it is inspected or used', async () => {
  const { ask, getState } = await open(getExercise('nobody-home'))
  await ask('inspect', ['controllers'])
  expect(['controllers', 'scheduler'].map(getState)).toEqual(['on', 'unknown'])
  await ask('type', 'start scheduler')
  expect(['scheduler', 'api-server'].map(getState)).toEqual(['on', 'unknown'])
})

describe("an author's exercise", () => {
  const define = (fields: string) => parseExercise(`id: mine\ngoal: Repair it.\nsolved: 9 pods\nseconds: 1\n${fields}`)

  it.each(['stop node-2', 'cut node-2', 'stop controllers', 'stop api-server'])(
    'looks like a healthy cluster after "%s"',
    async command => {
      const healthy = await open(define('begin: kubectl get pods'))
      expect((await open(define(`begin: ${command}`))).readScreen()).toBe(healthy.readScreen())
    },
  )

  it('shows everything on a slide, or with diagnostic: false', async () => {
    expect((await open(define('begin: stop node-2'), false)).getState('node-2')).toBe('off')
    expect((await open(define('begin: stop node-2\ndiagnostic: false'))).getState('node-2')).toBe('off')
    expect(() => define('diagnostic: maybe')).toThrow('diagnostic must be true or false')
  })
})

it('keeps the cluster when the layout changes', async () => {
  const { ask, getView, getState } = await open(getExercise('hello'))
  await ask('type', 'stop node-2')
  await ask('setLayout', { isTall: true })
  expect([getView().size.width < 420, getState('node-2')]).toEqual([true, 'off'])
})
