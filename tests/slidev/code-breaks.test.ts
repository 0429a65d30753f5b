import { codeToHtml } from 'shiki'
import { expect, it } from 'vitest'
import { highlighter } from '../../src/cli/read/code.ts'
import { breakPaths, hangLines, keepOptions } from '../../src/slidev/code-breaks.ts'

it('lets a long command break between its words and after slashes, not within an option', async () => {
  const command = 'kubectl rollout status deploy/web --timeout=60s -n shop # https://example.org/a/very/long/address'
  const html = await codeToHtml(command, {
    lang: 'shellsession',
    theme: 'min-light',
    transformers: [breakPaths, keepOptions],
  })
  expect([...html.matchAll(/nowrap">([^<]*)/g)].map(([, option]) => option)).toEqual(['--timeout', '-n'])
  expect(html).toContain('/<wbr>')
  expect(html.replace(/<[^>]*>/g, '')).toBe(command)
})

it('does so on the page to read as well', async () => {
  const colour = await highlighter(['bash'])
  expect(colour('kubectl get pods --watch', 'bash')).toContain('nowrap">--watch<')
})

it('lets the rest of a long line stand in below its beginning', async () => {
  const code = `short()\n    water(${'bed, '.repeat(12)}bed)`
  const html = await codeToHtml(code, { lang: 'js', theme: 'min-light', transformers: [hangLines] })
  expect([...html.matchAll(/--hang: (\d+)ch/g)].map(([, hang]) => hang)).toEqual(['6'])
})
