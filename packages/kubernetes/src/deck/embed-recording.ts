import type { TextLookup } from '#compiler'
import type { Json, SlideConfig } from '#compiler/config'
import type { RecordingCue } from '#live/recording'
import { UserError } from '#base/errors'
import { compressRecording, sliceByLines } from '#live/recording-file'

/** The arguments of `<!-- slide: recording FILE … -->`. */
interface RecordingDirective {
  file: string
  without: readonly string[]
  cues: readonly RecordingCue[]
}

const MAX_CACHED_EXCERPTS = 8
/** Every save embeds the recordings again. */
let excerpts: { text: string; range: string; story: string }[] = []

function createExcerpt(text: string, from: number, to: number, without: readonly string[]): string {
  const range = JSON.stringify([from, to, without])
  const cached = excerpts.find(each => each.range === range && each.text === text)
  if (cached) return cached.story
  const story = compressRecording(sliceByLines(text, from, to, without))
  excerpts = [{ text, range, story }, ...excerpts].slice(0, MAX_CACHED_EXCERPTS)
  return story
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
    const story = createExcerpt(text, lines[0] ?? 0, lines.length ? Math.max(...lines) : Infinity, without)
    return { ...config, input: { story, cues } as unknown as Json }
  } catch (error) {
    throw new UserError(`${file}: ${(error as Error).message}`, { cause: error })
  }
}
