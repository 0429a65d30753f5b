import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { parseDirective } from '#compiler'
import { readAuditLog } from '../../src/commands/recording/read-audit.ts'
import { readNarration, renderRecordingPage } from '../../src/commands/recording/render-html.ts'
import { embedRecording } from '../../src/deck/embed-recording.ts'

const fixtures = join(import.meta.dirname, '../../../../tests/fixtures')
const log = join(fixtures, '../../packages/cluster/test/fixtures/recordings/real/night-audit.jsonl.gz')
const rollout = readFileSync(join(fixtures, 'stories/rollout.story'), 'utf8')

let folder: string
beforeAll(() => void (folder = mkdtempSync(join(tmpdir(), 'podium-story-'))))
afterAll(() => rmSync(folder, { recursive: true }))

describe('an audit log', () => {
  it('gives the same result gzipped or plain', async () => {
    const plain = join(folder, 'audit.log')
    writeFileSync(plain, (await import('node:zlib')).gunzipSync(readFileSync(log)))
    expect(await readAuditLog(log, 'night')).toBe(await readAuditLog(plain, 'night'))
  })

  it('is rejected in one line if it is unreadable or has no matching events', async () => {
    await expect(readAuditLog(log, 'day')).rejects.toThrow(
      /^.*\.gz: no writes in namespace day\. Choose another with -n: night$/,
    )
    await expect(readAuditLog(join(folder, 'none'))).rejects.toThrow(
      /^.*none: no such file\. Check the path after --from-audit$/,
    )
    writeFileSync(join(folder, 'cut.gz'), readFileSync(log).subarray(0, 5_000))
    await expect(readAuditLog(join(folder, 'cut.gz'), 'night')).rejects.toThrow(
      /^.*cut\.gz: truncated or corrupt gzip data\. Download it again$/,
    )
    const other = join(folder, 'other.log')
    writeFileSync(other, 'GET / 200\n{"a":1}\n')
    await expect(readAuditLog(other)).rejects.toThrow(
      /^.*other\.log: no audit events that write to .*\. Export the Kubernetes audit log as JSON$/,
    )
  })
})

describe('a recording in an article', () => {
  const mark = 'recording rollout.story without EndpointSlice kube-system/\n9 Three pods run.\n10 One word: “1.26”.\n'

  it('parses the file, the exclusions and one caption per line', () => {
    expect(parseDirective(mark)).toEqual({
      directive: {
        config: {
          scene: 'cluster-story',
          input: {
            file: 'rollout.story',
            without: ['EndpointSlice', 'kube-system/'],
            cues: [
              [9, 'Three pods run.'],
              [10, 'One word: “1.26”.'],
            ],
          },
        },
      },
      mayLeak: false,
      problems: [],
    })
    expect(parseDirective('recording').problems).toEqual([
      'recording needs a file after it, such as recording rollout.story',
    ])
    expect(parseDirective('recording a.story\nthen this').problems).toEqual([
      'recording needs a line number before "then this": podium recording a.story lists them',
    ])
  })

  it('embeds only the selected range in the deck', () => {
    const { config } = parseDirective(mark).directive
    const embedded = embedRecording(config, name => (name === 'rollout.story' ? rollout : undefined))
    expect(JSON.stringify(embedded).length).toBeLessThan(rollout.length / 4)
    expect(embedRecording(embedded)).toBe(embedded)
    expect(() => embedRecording(config, () => undefined)).toThrow(/^rollout\.story was not found next to the article/)
    expect(() => embedRecording(config, () => '{}')).toThrow(/^rollout\.story: not a recording/)
  })

  it('uses its captions in a self-contained page', async () => {
    const article = join(folder, 'monday.md')
    writeFileSync(article, `# Monday\n\n## One <word> & more\n\n<!-- slide: ${mark}-->\n`)
    const html = await renderRecordingPage(rollout, await readNarration(article, 'rollout.story'))
    expect(html).toContain('<h1>One &lt;word&gt; &amp; more</h1>')
    expect(html.match(/<figure>/g)).toHaveLength(2)
    expect(html).toContain('One word: “1.26”.')
    expect(html.replaceAll('http://www.w3.org', '')).not.toMatch(/https?:|src="|href="[^#]/)
    await expect(readNarration(article, 'other.story')).rejects.toThrow(
      /md has no <!-- slide: recording other\.story --> directive$/,
    )
  })
})
