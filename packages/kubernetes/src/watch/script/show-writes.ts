import type { Show, Warn } from '../../scenes/scene.ts'
import type { WatchInput } from '../input/watch-input.ts'
import type { Revision } from './list-revisions.ts'
import type { RecordedWrite } from './record-writes.ts'
import { READINESS_NOTICE, STALL_NOTICES } from '../input/watch-notices.ts'
import { isStatusUpdate } from './classify-revision.ts'
import { showPipes } from './show-pipes.ts'
import { showTimeline } from './show-timeline.ts'

/** Up to 0.11.0, a pod's first conditions counted as a loss of readiness. */
function isFirstPodStatus(revision: Revision): boolean {
  return revision.object.kind === 'Pod' && isStatusUpdate(revision) && !revision.previous?.status?.conditions
}

function reportNotices({ hasCaptions }: WatchInput, recording: readonly RecordedWrite[], warn: Warn): void {
  for (const stall of new Set(recording.flatMap(({ stalls }) => stalls ?? []))) {
    const index = recording.findIndex(({ stalls }) => stalls?.includes(stall))
    warn(`writes[${index}]`, STALL_NOTICES[stall])
  }

  if (hasCaptions && recording.some(({ revisions }) => revisions.some(isFirstPodStatus)))
    warn('captions', READINESS_NOTICE)
}

/** The talk's controls continue its picture. Any other input is a timeline. */
export function showWrites(input: WatchInput, recording: readonly RecordedWrite[], show: Show, warn?: Warn): void {
  for (const { path, message } of recording.flatMap(({ warnings }) => warnings)) warn?.(path, message)

  if (input.continues) return showPipes(input, recording, show)

  if (warn) reportNotices(input, recording, warn)
  showTimeline(input, recording, show)
}
