import type { Session } from '../src/ui/session-state.ts'
import { expect, it } from 'vitest'
import { endSession, getSession, leaveSlide, publishMessage, takeSuspendedSession } from '../src/ui/session-store.ts'

function startSession(scene: string): Session {
  const beginning = `${scene}/2`
  const shown = { moment: { history: { beginning, actions: [] }, now: 5_000 }, pace: 1 } as const
  const session = { id: scene, scene, beginning, isRest: false, leader: '', term: 0, shown }
  publishMessage({ type: 'update', session })
  return session
}

it('resumes a session that a slide change has ended, once and at its own step', () => {
  const session = startSession('stray')
  leaveSlide(true)
  expect(getSession('stray')).toBeUndefined()
  expect(takeSuspendedSession('stray', 'stray/0')).toBeUndefined()
  expect(takeSuspendedSession('stray', 'stray/2')).toEqual(session)
  expect(takeSuspendedSession('stray', 'stray/2')).toBeUndefined()
})

it('discards a session that was closed on purpose', () => {
  startSession('closed')
  endSession('closed')
  expect(takeSuspendedSession('closed', 'closed/2')).toBeUndefined()
})
