import { Buffer } from 'node:buffer'
import { execFile } from 'node:child_process'
import { copyFile, mkdtemp, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { promisify } from 'node:util'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { reportMissingLanguage } from '../../packages/cli/src/deck/report-missing-language.ts'
import { PODIUM_CLI } from '../../packages/cli/test/run-podium.ts'

const run = promisify(execFile)
const red = new URL('../fixtures/articles/red.png', import.meta.url).pathname

let folder: string
beforeEach(async () => void (folder = await mkdtemp(join(tmpdir(), 'podium-deck-'))))
afterEach(() => rm(folder, { recursive: true, force: true }))

async function writeArticle(content: string | Uint8Array, name = 'a.md'): Promise<string> {
  await writeFile(join(folder, name), content)
  return join(folder, name)
}

describe('an article compiled into a folder', () => {
  it('fails with a one-line error and keeps the previous deck', async () => {
    const outDir = join(folder, 'out')
    const path = await writeArticle('## Good\n\ntext')
    const { entry } = await compileArticle(path, { outDir })
    const good = await readFile(entry, 'utf8')
    for (const bad of [
      '+++\ntitle = 1 2\n+++\n',
      '---\ntitle: x\n',
      ' ',
      'x'.repeat(1_000_001),
      new Uint8Array([35, 32, 0xff, 0xfe, 0x80]),
      new Uint8Array([0xff, 0xfe, 0x80]),
    ]) {
      await writeArticle(bad)
      await expect(compileArticle(path, { outDir })).rejects.toMatchObject({
        name: 'ArticleError',
        file: path,
        message: expect.stringMatching(/^[^\n]+$/),
      })
    }
    await expect(compileArticle(join(folder, 'none.md'), { outDir })).rejects.toThrow('file not found')
    expect(await readFile(entry, 'utf8')).toBe(good)
    expect(await readdir(outDir)).toEqual(['a.md'])
  })

  it('does not overwrite the deck of another article with the same name', async () => {
    await writeArticle('## One\n\ntext', 'talk.md')
    await writeArticle('## Two\n\ntext', 'talk.mdx')
    const result = await run(process.execPath, [PODIUM_CLI, 'deck', 'talk.md', 'talk.mdx', '--lang', 'en'], {
      cwd: folder,
    }).then(
      () => 'none',
      ({ code, stderr }) => `${code} ${stderr.trim().split('\n').at(-1)}`,
    )
    expect(result).toBe(
      `1 error: talk.mdx: ${join('decks', 'talk.md')} is already the deck of talk.md. ` +
        'Choose another folder with --output, or rename one of the articles',
    )
    expect(await readFile(join(folder, 'decks', 'talk.md'), 'utf8')).toContain('# One')
  }, 120_000)

  it('never overwrites the article', async () => {
    await expect(compileArticle(await writeArticle('text'), { outDir: folder })).rejects.toThrow('would overwrite')
  })

  it('copies its images, but none from outside its folder', async () => {
    await copyFile(red, join(folder, 'red.png'))
    await symlink(red, join(folder, 'link.png'))
    const outDir = join(folder, 'out')
    const path = await writeArticle(`## A\n\n![a](red.png)\n\n## B\n\n![b](link.png) ![c](../${red}) ![d](${red})`)
    const { entry, warnings } = await compileArticle(path, { outDir })
    const deck = await readFile(entry, 'utf8')
    expect(deck.match(/<img [^>]*>/g)).toEqual([
      expect.stringMatching(/^<img src="\.\/images\/red-[0-9a-f]{8}\.png" alt="a" width="640" height="360">$/),
    ])
    expect(await readdir(join(outDir, 'images'))).toHaveLength(1)
    expect(warnings).toHaveLength(3)
  })

  it('reports a missing image with its path and a fix', async () => {
    const path = await writeArticle(
      '## A\n\n![A cat](gibt-es-nicht.png)\n\n## B\n\n' +
        'Words and ![an icon](no.svg) between.\n\n## C\n\n![](notes.txt)',
    )
    const { entry, warnings } = await compileArticle(path, { outDir: join(folder, 'out') })
    const readUnescaped = async (path: string) => (await readFile(path, 'utf8')).replaceAll('\\.', '.')
    const deck = await readUnescaped(entry)
    expect(deck).toContain('# A\n\nMissing image: gibt-es-nicht.png<br>A cat\n')
    expect(deck).toContain('Words and an icon between.')
    expect(deck).toContain('# C\n\nMissing image: notes.txt\n')
    expect(warnings).toEqual([
      `${path}:3: image gibt-es-nicht.png not found. Add the file, or fix the path`,
      `${path}:7: image no.svg not found. Add the file, or fix the path`,
      `${path}:11: image notes.txt has an unsupported format. ` +
        'Use PNG, JPEG, GIF, SVG, WebP, AVIF, PDF, MP4, MOV, WebM or MP3',
    ])
    const french = await compileArticle(path, { outDir: join(folder, 'fr'), language: 'fr' })
    expect(await readUnescaped(french.entry)).toContain('Image manquante\u202F: gibt-es-nicht.png')
  })

  it('reads UTF-16 and UTF-8 with a byte order mark', async () => {
    const text = '+++\ntitle = "Été"\n+++\n\n## A\n\ntext'
    for (const bytes of [Buffer.from(`\uFEFF${text}`, 'utf16le'), Buffer.from(`\uFEFF${text}`)]) {
      expect(await compileArticle(await writeArticle(bytes), { outDir: join(folder, 'out') })).toMatchObject({
        title: 'Été',
        slides: 3,
      })
    }
  })
})

describe('podium', () => {
  it('explains what to do with a ZIP archive', async () => {
    await writeArticle(Buffer.from('PK\u0003\u0004…'), 'lesson.zip')
    await expect(run(process.execPath, [PODIUM_CLI, 'deck', 'lesson.zip'], { cwd: folder })).rejects.toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/^lesson\.zip:1: error: this is a ZIP archive: unpack it.*\n$/m),
    })
  })

  it('writes only the requested files', async () => {
    await writeArticle('## A\n\n- one\n- two', 'mine.md')
    const { stdout } = await run(process.execPath, [PODIUM_CLI, 'deck', 'mine.md'], { cwd: folder })
    expect(stdout.trimEnd().split('\n')).toEqual([
      `${join('decks', 'mine.md')}: 3 slides, 1 minute`,
      expect.stringContaining('podium outline mine.md --with'),
    ])
    expect(await readdir(folder)).toEqual(['decks', 'mine.md'])
    expect(await readdir(join(folder, 'decks'))).toEqual(['mine.md'])
  })

  it('warns about a missing language until the article declares one', async () => {
    const warnings = async (content: string, ...options: string[]) => {
      await writeArticle(content, 'mine.md')
      return (await run(process.execPath, [PODIUM_CLI, 'deck', 'mine.md', ...options], { cwd: folder })).stderr
    }
    const expected = "mine.md:1: the language is not set and can't be detected, so English is assumed."
    const fix = 'Add front matter with lang: de (for example), or pass --lang\n'
    expect(await warnings('## Żaby\n\nŻaby żyją w stawie.')).toBe(`${expected.replace(':1:', ':1: warning:')} ${fix}`)
    expect(await warnings('## A\n\nText', '--strict')).toBe(`${expected.replace(':1:', ':1: note:')} ${fix}`)
    expect(reportMissingLanguage('mine.md', 'katak hidup di kolam '.repeat(60))).toMatchObject([
      { severity: 'warning' },
    ])
    expect(await warnings('---\nlang: de\n---\n## A\n\nText')).toBe('')
    expect(await warnings('## A\n\nText', '--lang', 'de')).toBe('')
    expect(reportMissingLanguage('mine.md', '+++\ntitle = "x"\n+++\nText')[0]?.message).toContain(
      'assumed. Add lang = "de" (for example) to the front matter, or pass --lang',
    )
    expect(reportMissingLanguage('mine.md', '---\ntitle: x\n---\nText')[0]?.message).toContain(
      'assumed. Add lang: de (for example) to the front matter, or pass --lang',
    )
    expect(
      reportMissingLanguage(
        'mine.md',
        '## Pods\n\nA pod has an address when it starts, and the containers in it share that.',
      ),
    ).toEqual([])
  })

  it.each<[args: string[], said: string | RegExp, env?: NodeJS.ProcessEnv]>([
    [['deck', 'none.md'], '1 none.md:1: error: file not found\n'],
    [['fly'], '1 error: unknown command "fly". Run "podium --help" to list the commands\n'],
    [['presnt', 'mine.md'], '1 error: unknown command "presnt". Did you mean "present"?\n'],
    [['mine.md'], '1 error: unknown command "mine.md". To present this article, run: podium present mine.md\n'],
    [['deck', 'mine.md', '--lang', 'xx'], '1 error: invalid --lang "xx". Use a language code such as fr or pt-BR\n'],
    [['deck', 'none.md', '--minuts=20'], '1 error: unknown option "--minuts". Did you mean --minutes?\n'],
    [
      ['build'],
      '1 error: npm didn\'t pass --short to Podium. Add "--": npm run build -- --short\n',
      { npm_lifecycle_event: 'build', npm_config_short: 'true' },
    ],
    [
      ['deck', 'dead.md', '--strict', '--lang', 'en'],
      /^1 dead\.md:1: warning: [^\n]*#nope[^\n]*\nerror: 1 warning, and warnings are treated as errors\n$/,
    ],
  ])('reports an error in one line: %j', async (args, expected, env = {}) => {
    await writeArticle('[x](#nope)', 'dead.md')
    const options = { cwd: folder, env: { ...process.env, ...env } }
    const failure = await run(process.execPath, [PODIUM_CLI, ...args], options).then(
      () => 'none',
      ({ code, stderr }) => `${code} ${stderr}`,
    )
    expect(failure).toEqual(typeof expected === 'string' ? expected : expect.stringMatching(expected))
  })
})
