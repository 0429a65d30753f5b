import type { LineOutcome } from './apiserver-replay.ts'
import type { SessionLine } from './apiserver-revisions.ts'
import type { Recording } from './load-recordings.ts'
import process from 'node:process'
import { expect } from 'vitest'
import { replaySession } from './apiserver-replay.ts'
import { describeRecordings, readSessionLines } from './load-recordings.ts'

/** Minimum percentage of matching lines, by title, if it isn't 100. The rest may be unmodelled, but never wrong. */
const minMatchPercent: Record<string, number> = {
  'pods': 99,
  'patches': 93,
  'admission': 78,
  'rbac-admission': 86,
}

/** The compactor's initial phase isn't recorded, so use the one that fits best. */
const phases = [0.9, 0.5, 0.1]

const isWrong = (outcome: LineOutcome): outcome is { wrong: string } => typeof outcome === 'object'

function checkRecording(recording: Recording): number {
  const lines = readSessionLines<SessionLine>(recording, ['note', 'request', 'watch', 'event', 'closed'])
  const [best] = phases
    .map(phase => replaySession(lines, phase))
    .sort(
      (a, b) => a.filter(({ outcome }) => isWrong(outcome)).length - b.filter(({ outcome }) => isWrong(outcome)).length,
    )
  const count = (outcome: LineOutcome) => best!.filter(each => each.outcome === outcome).length
  const wrong = best!
    .filter(({ outcome }) => isWrong(outcome))
    .map(({ line, outcome }) => `${recording.name}:${line} ${(outcome as { wrong: string }).wrong}`)
  const equal = count('equal')
  const percent = Math.round((equal / best!.length) * 100)
  console.log(
    `${recording.name}: ${equal} equal (${percent} %), ${count('not modelled')} not modelled, ` +
      `${count('left out')} left out with them, ${wrong.length} wrong`,
  )
  if (process.env.SHOW) {
    console.log(
      best!
        .filter(({ outcome }) => outcome === 'not modelled' || outcome === 'left out')
        .map(({ line, outcome }) => `${line} ${outcome}`)
        .join('\n'),
    )
  }
  expect(wrong).toEqual([])
  const share = minMatchPercent[recording.title.replace(/^\d+-/, '')] ?? 100
  expect(percent, `${recording.name}: the share of equal lines`).toBeGreaterThanOrEqual(share)
  return best!.length
}

describeRecordings('apiserver/sessions', checkRecording)
