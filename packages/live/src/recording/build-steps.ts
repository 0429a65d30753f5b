/** Converts a recording to steps of the cluster view. */
import type { ClusterStep, StepOptions } from '../real-cluster/step-builder.ts'
import type { Exclusions, RecordingHeader } from './file-format.ts'
import { createStepBuilder } from '../real-cluster/step-builder.ts'
import { excludeFromHead, excludeObjects } from './exclude-objects.ts'
import { parseRecording } from './file-format.ts'

export interface RecordingStep extends ClusterStep {
  /** The last line of the file that this step covers. */ line: number
}

/** Returns the step without arrows or writer highlights. */
export function removeMessages(step: RecordingStep): RecordingStep {
  return {
    ...step,
    content: { ...step.content, messages: [], cards: step.content.cards!.map(({ by: _, ...card }) => card) },
  }
}

export interface RecordingSteps {
  head: RecordingHeader
  /** The initial state, followed by each step. */
  steps: RecordingStep[]
  /** Returns the step that covers a line, or else the state at that line without messages. */
  at: (line: number) => RecordingStep
}

/** @throws Error with a one-line message if the text isn't a recording */
export function buildRecordingSteps(text: string, without: Exclusions = [], options?: StepOptions): RecordingSteps {
  const { head: recordedHead, changes } = parseRecording(text)
  const head = excludeFromHead(recordedHead, without)
  const builder = createStepBuilder(head.home, head.blind, options)
  const included = excludeObjects(changes, without)
  const initial = included.filter(({ at }) => at === undefined)
  for (const kind of new Set(initial.map(({ object }) => object.kind)))
    builder.list(
      kind,
      initial.flatMap(({ object }) => (object.kind === kind ? [object] : [])),
    )
  const steps: RecordingStep[] = [{ at: 0, line: initial.at(-1)?.line ?? 1, ...builder.now() }]
  for (const { line, at, type, by, before, object } of included) {
    if (at !== undefined) {
      builder.push(
        [
          {
            type,
            resource: `${object.kind.toLowerCase()}s`,
            ...(by !== undefined && { by }),
            ...(before && { before }),
            object: { ...object, metadata: { ...object.metadata, resourceVersion: String(line) } },
          },
        ],
        at,
        line,
      )
    }
  }
  for (let step = builder.next(); step; step = builder.next()) steps.push({ ...step, line: step.lines!.at(-1)! })
  return {
    head,
    steps,
    at: line =>
      steps.find(({ lines }) => lines?.includes(line)) ??
      removeMessages(steps.findLast(step => step.line <= line) ?? steps[0]!),
  }
}

/** Returns the steps in a time range (Unix ms), preceded by the state at its start. */
export function getStepsBetween({ head, steps }: RecordingSteps, from: number, to: number): RecordingStep[] {
  const getTime = ({ at = 0 }: RecordingStep) => Date.parse(head.began) + at
  const before = Math.max(
    0,
    steps.findLastIndex(step => getTime(step) < from),
  )
  return [
    { ...removeMessages(steps[before]!), summary: '' },
    ...steps.slice(before + 1).filter(step => getTime(step) <= to),
  ]
}
