import { expect } from 'vitest'
import { findUncausedWrites } from './cluster/causality.ts'
import { getComparableEvents, summarizeRun } from './cluster/compare.ts'
import { readClusterRecording } from './cluster/recording.ts'
import { replayRecording } from './cluster/replay.ts'
import { describeRecordings } from './load-recordings.ts'

describeRecordings('cluster', ({ path }) => {
  const recording = readClusterRecording(path)
  const versions = replayRecording(recording)
  const [recorded, replayed] = [recording.versions, versions].map(each => summarizeRun(recording, each))
  expect(replayed!.desiredStates).toEqual(recorded!.desiredStates)
  const [recordedEvents, replayedEvents] = getComparableEvents(recording, recorded!, replayed!)
  expect(replayedEvents).toEqual(recordedEvents)
  expect(replayed!.finalStates).toEqual(recorded!.finalStates)
  expect(findUncausedWrites(recording, recording.versions)).toEqual([])
  expect(findUncausedWrites(recording, versions)).toEqual([])
  return recording.writes.length
})
