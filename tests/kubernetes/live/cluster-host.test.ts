// @module-tag full
import type {
  HostRequest,
  LiveView,
  PlaybackState,
  RequestName,
  RequestPayload,
} from '../../../packages/live/src/ui/protocol.ts'
import { gzipSync } from 'node:zlib'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { readMessages } from '../../../packages/client/src/locales/read.ts'
import { readBuiltInExercises } from '../../../packages/kubernetes/src/vite/exercises.ts'
import { sessionMessageSchema } from '../../../packages/kubernetes/src/vite/session-schema.ts'
import { createClusterHost } from '../../../packages/live/src/ui/host.ts'
import { playWithCheckpoints } from '../../../packages/scenes/src/frames/play.ts'
import nodeSilent from '../../../talk/scenes/node-silent.ts'
import theBoard from '../../../talk/scenes/the-board.ts'

const OPTIONS = { language: 'en', isTall: false } as const

function loadStep(scene: typeof theBoard, index: number) {
  const { clusters, frames } = playWithCheckpoints(scene)
  const step = index < 0 ? frames.length + index : index
  return { name: `${scene.name}/${step}`, cluster: gzipSync(clusters[step]!).toString('base64'), frames, step }
}

/** One second before node-2 is found unreachable. */
const silentNode = loadStep(nodeSilent, 1)
const healthy = loadStep(theBoard, -1)

beforeEach(() => void vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] }))
afterEach(() => void vi.useRealTimers())

/** The cluster of one window. */
function createWindow() {
  const views: LiveView[] = []
  const host = createClusterHost(
    view => views.push(view),
    async language => readMessages(language),
  )
  onTestFinished(() => host.driver()?.end())

  return {
    views,
    ask: <N extends RequestName>(name: N, payload: RequestPayload<N>) =>
      host.answer({ call: 0, name, payload } as HostRequest, () => {}),
    getView: () => views.at(-1)!,
    getContent: () => host.driver()!.viewState.content,
    readPicture: () => views.at(-1)!.drawing.parts,
    getState(): PlaybackState {
      const { moment, pace, lastChange, placement } = views.at(-1)!
      return structuredClone({ moment, pace, lastChange, placement })
    },
  }
}

async function openStep(shown?: PlaybackState) {
  const window = createWindow()
  await window.ask('begin', { beginning: silentNode, ...OPTIONS })
  await (shown ? window.ask('start', { shown }) : window.ask('pace', 0))
  return window
}

describe('a scene’s cluster', () => {
  it('stays paused while it is only read', async () => {
    const { ask, getView, getContent } = await openStep()
    const content = getContent()
    await ask('type', 'kubectl get nodes')
    vi.advanceTimersByTime(10_000)

    expect(getView().pace).toBe(0)
    expect(getContent()).toBe(content)
  })

  it.each(['start node-2', 'kubectl scale deploy web --replicas=4', 'kubectl get pods -w'])(
    'runs after %s, also in a window that has joined or reloaded',
    async command => {
      const first = await openStep()
      const joined = await openStep(first.getState())
      const reloaded = await openStep({ ...first.getState(), resumes: true })

      for (const { ask, getView } of [first, joined, reloaded]) {
        const result = ask('type', command)
        await expect.poll(() => getView().pace).toBe(1)
        await ask('interrupt', undefined)
        await result
      }
    },
  )

  it('stays paused after a change if the user has paused it', async () => {
    const { ask, getView } = await openStep()
    await ask('pace', 1)
    await ask('pace', 0)
    await ask('type', 'start node-2')

    expect(getView().pace).toBe(0)
  })

  it('has the same highlights and pod letters in a window that follows, and in one that reloads', async () => {
    const leader = await openStep()
    const follower = await openStep(leader.getState())

    async function expectSameView(): Promise<void> {
      const shown = leader.getState()
      const session = { id: '', scene: '', beginning: '', isRest: false, leader: '', term: 0, shown }
      sessionMessageSchema.parse({ type: 'update', session })

      await follower.ask('follow', shown)
      const reloaded = await openStep({ ...shown, pace: 0, resumes: true })
      for (const window of [follower, reloaded]) {
        expect(window.getContent()).toEqual(leader.getContent())
        expect(window.readPicture()).toEqual(leader.readPicture())
      }
    }

    for (const command of ['kubectl scale deploy web --replicas=4', 'kubectl delete pod A --wait=false']) {
      await leader.ask('type', command)
      for (let second = 0; second < 8; second++) {
        await expectSameView()
        vi.advanceTimersByTime(1_500)
      }
    }
    expect(leader.getContent().actors.map(({ id }) => id)).toContain('replicaset-controller')

    await leader.ask('go', leader.getView().began + 500)
    await expectSameView()
  })
})

describe('an exercise', () => {
  async function attempt(id: string, command: string): Promise<LiveView[]> {
    const { ask, views, getView } = createWindow()
    const task = readBuiltInExercises('en').find(exercise => exercise.id === id)!
    await ask('practise', { beginning: healthy, task, ...OPTIONS })
    await ask('start', {})
    expect(getView().exercise?.isWaiting).toBe(false)

    await ask('type', command)
    views.splice(0, views.length - 1)
    vi.advanceTimersByTime(30_000)
    return views
  }

  it('is waiting from the right command until it is solved', async () => {
    const views = await attempt('typo', 'kubectl set image deploy/shop ngnix=nginx')
    const states = views.map(({ exercise }) => `waiting: ${exercise?.isWaiting}, solved: ${exercise?.isSolved}`)

    expect([...new Set(states)]).toEqual(['waiting: true, solved: false', 'waiting: false, solved: true'])
  })

  it('foresees a wait of several minutes', async () => {
    const views = await attempt('power-cut', 'stop node-2')
    expect(views.at(-1)?.exercise).toMatchObject({ isWaiting: true, isSolved: false })
  })

  it('is not waiting after a wrong command', async () => {
    const views = await attempt('typo', 'kubectl set image deploy/shop ngnix=ngixn')
    expect(views.filter(({ exercise }) => exercise?.isWaiting)).toEqual([])
  })
})
