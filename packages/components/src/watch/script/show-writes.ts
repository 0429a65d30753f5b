import type { Show, Warn } from '#scenes/input'
import type { WatchInput } from '../input/watch-input.ts'
import type { RecordedWrite } from './record-writes.ts'
import { CORRECTION_NOTICE, STALL_NOTICES } from '../input/watch-notices.ts'
import { showPipes } from './show-pipes.ts'
import { showTimeline } from './show-timeline.ts'

function reportNotices({ hasCaptions }: WatchInput, recording: readonly RecordedWrite[], warn: Warn): void {
  for (const stall of new Set(recording.flatMap(({ stalls }) => stalls ?? []))) {
    const index = recording.findIndex(({ stalls }) => stalls?.includes(stall))
    warn(`writes[${index}]`, STALL_NOTICES[stall])
  }

  if (hasCaptions && recording.some(({ isCorrected }) => isCorrected)) warn('captions', CORRECTION_NOTICE)
}

/** The talk's controls continue its picture. Any other input is a timeline. */
export function showWrites(input: WatchInput, recording: readonly RecordedWrite[], show: Show, warn?: Warn): void {
  for (const { path, message } of recording.flatMap(({ warnings }) => warnings)) warn?.(path, message)

  if (input.continues) return showPipes(input, recording, show)

  if (warn) reportNotices(input, recording, warn)
  showTimeline(input, recording, show)
}
