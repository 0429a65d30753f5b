import type { TextLookup } from '#compiler'
import type { Json, SlideConfig } from '#compiler/config'
import type { RecordingCue } from '../live/recording/cluster-story.ts'
import { UserError } from '../../errors.ts'
import { compressRecording } from '../live/recording/compress.ts'
import { sliceByLines } from '../live/recording/file-format.ts'

/** The arguments of `<!-- slide: recording FILE … -->`. */
interface RecordingDirective {
  file: string
  without: readonly string[]
  cues: readonly RecordingCue[]
}

/**
 * Replaces a recording's file name with its content, from the first cue to the last, so that the deck is
 * self-contained. The reading view uses this too.
 * @throws UserError if the file is missing or isn't a recording
 */
export function embedRecording(config: SlideConfig, findText?: TextLookup): SlideConfig {
  const { file = '', without = [], cues = [] } = (config.input ?? {}) as Partial<RecordingDirective>
  if (config.scene !== 'cluster-story' || (config.input as { story?: string } | undefined)?.story !== undefined)
    return config
  const text = findText?.(file)
  if (text === undefined) {
    throw new UserError(
      `${file || 'the recording'} was not found next to the article, or is larger than 1 MB. ` +
        'Record one with "podium watch --record", or trim it with "podium recording --write"',
    )
  }
  const lines = cues.map(([line]) => line)
  try {
    const excerpt = sliceByLines(text, lines[0] ?? 0, lines.length ? Math.max(...lines) : Infinity, without)
    return { ...config, input: { story: compressRecording(excerpt), cues } as unknown as Json }
  } catch (error) {
    throw new UserError(`${file}: ${(error as Error).message}`, { cause: error })
  }
}
