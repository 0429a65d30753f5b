import type { Show, Warn } from '../../scenes/scene.ts'
import type { WatchInput } from '../input/watch-input.ts'
import type { RecordedWrite } from './record-writes.ts'
import { showPipes } from './show-pipes.ts'
import { showTimeline } from './show-timeline.ts'

/** The talk's controls continue its picture. Any other input is a timeline. */
export function showWrites(input: WatchInput, recording: readonly RecordedWrite[], show: Show, warn?: Warn): void {
  for (const { path, message } of recording.flatMap(({ warnings }) => warnings)) warn?.(path, message)

  if (input.continues) showPipes(input, recording, show)
  else showTimeline(input, recording, show)
}
