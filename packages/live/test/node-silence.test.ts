import type { ClusterAction } from '../src/action-history.ts'
import { expect, it } from 'vitest'
import { getNodeSilence } from '../src/time-since-heartbeat.ts'

const clock = { node: 'node-2', seconds: 50, marks: [50, 350] }
const began = 100_000
function createAction(at: number, verb: 'stop' | 'start' | 'cut' | 'heal', id = 'node-2'): ClusterAction {
  return {
    at,
    does: { verb, id },
  }
}
function getSilenceAt(now: number, ...actions: ClusterAction[]) {
  return getNodeSilence(clock, began, { history: { beginning: 'node-lost/2', actions }, now }, actions.length)
}

it("continues from the scene's timer", () => {
  expect(getSilenceAt(began)).toMatchObject({ node: 'node-2', seconds: 50, isOver: false })
  expect(getSilenceAt(began + 7_000, createAction(began + 1_000, 'stop', 'node-1'))).toMatchObject({
    seconds: 57,
    isOver: false,
  })
})

it('stops when the node is back, and restarts when it goes silent again', () => {
  const back = createAction(began + 10_000, 'start')
  expect(getSilenceAt(began + 30_000, back)).toMatchObject({ seconds: 60, isOver: true })
  expect(getSilenceAt(began + 30_000, back, createAction(began + 25_000, 'cut'))).toMatchObject({
    seconds: 5,
    isOver: false,
  })
  expect(getSilenceAt(began + 30_000, createAction(began + 5_000, 'cut'), back)).toMatchObject({
    seconds: 80,
    isOver: false,
  })
})

it('is undefined if the scene has no timer', () => {
  expect(
    getNodeSilence(undefined, began, { history: { beginning: 'x/0', actions: [] }, now: began }, 0),
  ).toBeUndefined()
})
