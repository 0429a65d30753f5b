import type { ResolvedSlidevOptions } from '@slidev/types'
import { parseArgs } from 'node:util'
import { parseRangeString } from '@slidev/parser'

/** `slidev export --with-toc` lists every slide that has a title, and fails on one that is outside `--range`. */
export function limitExportOutline({ mode, data }: ResolvedSlidevOptions): void {
  if (mode !== 'export') return

  const { values } = parseArgs({ options: { range: { type: 'string' } }, strict: false })
  const range = values.range ?? data.config.export?.range
  const hasOutline = values['with-toc'] ?? data.config.export?.withToc
  if (!hasOutline || typeof range !== 'string') return

  const exported = new Set(parseRangeString(data.slides.length, range))
  for (const slide of data.slides) {
    if (!exported.has(slide.index + 1)) slide.title = undefined
  }
}
