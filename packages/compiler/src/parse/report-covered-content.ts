import type { BodyContext } from './context.ts'
import { reportProblem } from './report-problems.ts'
import { scanSource } from './scanner/scan-source.ts'

/** The import of a document writes this comment, since it can't tell what is below a shape. */
const MARKER = '<!-- covered: a shape '
const MESSAGE =
  'a black or white shape may cover text or a part of an image, which would be published. Delete what it covers, and then the shape'

export function reportCoveredContent(context: BodyContext): void {
  const source = context.classified.conversion.before
  if (!source.includes(MARKER)) return

  for (const [line, text] of scanSource(source).withoutCode.split('\n').entries()) {
    if (text.includes(MARKER)) reportProblem({ line, message: MESSAGE }, 'covered-content', context)
  }
}
