import type { InspectionReport } from './inspect-articles.ts'
import { basename } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { isFullRun } from '../../packages/compiler/test/sweep.ts'
import { inspectArticles, listFixtureArticles } from './inspect-articles.ts'

/** Left to the full run. One article of each kind is enough here. */
const LONG_ARTICLES = [
  '15-table-60x12.md',
  '19-deep-nesting.md',
  '45-diagrams-and-magic-fences.md',
  '05-dashes-in-code.md',
  'headings.md',
  'lists.md',
  'code.md',
  'footnotes.md',
  'tables.md',
]

describe('hostile articles in a real browser', () => {
  let report: InspectionReport
  beforeAll(async () => {
    const articles = [
      ...(await listFixtureArticles('hostile')),
      ...(await listFixtureArticles('articles')),
      ...(await listFixtureArticles('ordinary')),
    ].filter(article => isFullRun || !LONG_ARTICLES.includes(basename(article)))
    report = await inspectArticles(articles)
  })

  it('run no scripts, create no forbidden elements and make no requests', () => {
    expect(report.slides).toBeGreaterThan(isFullRun ? 300 : 80)
    const { dialogs, console, failed, foreign, traces, elements } = report
    expect({ dialogs, console, failed, foreign, traces, elements }).toEqual({
      dialogs: [],
      console: [],
      failed: [],
      foreign: [],
      traces: [],
      elements: [],
    })
  })

  it('show their mustaches, tags and commands as text', () => {
    for (const words of [
      '{{ 1 + 1 }}',
      '{{ constructor.constructor("return process")() }}',
      'Vec<String>',
      '<your-token-here>',
      '<<< /etc/passwd',
      '::right::',
      '[[toc]]',
    ]) {
      expect(report.text).toContain(words)
    }
    expect(report.text).not.toContain('root:x:0:0')
  })

  it('render common real-world syntax as intended', () => {
    for (const words of [
      '{/* for us */}',
      '(--watch)',
      'Wet hands',
      'func main() {}',
      'beat until stiff',
      'מה הוא עושה',
      'the long one',
      'La théière',
    ]) {
      expect(report.text).toContain(words)
    }
    expect(report.text).not.toMatch(/An error occurred|check the date|See the manual/)
  })

  it('keep all their text inside the canvas, unclipped and large enough', () => {
    expect(report.findings).toEqual([])
  })

  it('either compile or fail with a one-line error', () => {
    expect(report.refused.every(line => !line.includes('\n') && !line.includes('report this article'))).toBe(true)
    expect(report.refused).toHaveLength(3)
  })
})
