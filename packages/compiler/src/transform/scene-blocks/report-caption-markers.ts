import type { Reporter } from '../../model/diagnostics.ts'
import type { SceneScript } from './parse-scene-block.ts'
import { findCode } from '../../parse/scanner/find-code.ts'
import { findComments } from '../../parse/scanner/find-comments.ts'
import { maskSpans } from '../../parse/scanner/spans.ts'
import { listTrailingComments } from './parse-scene-block.ts'

const RE_OTHER_MARKER =
  /(?:^|[#.!?] )(?:speaker|presenter) notes?:|\{:? ?\.(?:hidden|notes)\}|:{3,} ?\{?\.?\w|<aside\b/i
const MESSAGE =
  'scene: a comment or privacy marker hides nothing in a scene block. Move the text below the block, or put it in backticks to show it'

function hasMarker(text: string): boolean {
  const prose = maskSpans(text, findCode(text).inline)
  const { hidden, html, unclosed } = findComments(prose, text)
  return hidden.length + html.length + unclosed.length > 0 || RE_OTHER_MARKER.test(prose)
}

/** Warns about the markers in captions and shell comments, which a scene shows as they are written. */
export function reportCaptionMarkers({ commands }: SceneScript, fenceLine: number, report: Reporter): void {
  const comments = commands.flatMap(({ text, line, captions = [] }) => [
    ...captions,
    ...listTrailingComments(text).map(comment => ({ text: comment, line })),
  ])

  for (const { text, line } of comments) {
    if (hasMarker(text)) report.warn(fenceLine + line, MESSAGE, 'not-hidden')
  }
}
