import type { ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { CompiledDeck } from '../../packages/cli/src/deck/types.ts'
import type { Responder } from '../../packages/cli/test/remote-images/image-server.ts'
import { Buffer } from 'node:buffer'
import { once } from 'node:events'
import { readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:https'
import { join } from 'node:path'
import { brotliCompressSync, gzipSync } from 'node:zlib'
import { generate } from 'selfsigned'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { compileCourse } from '../../packages/cli/src/course/compile-course.ts'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { watchInputs } from '../../packages/cli/src/deck/watch-inputs.ts'
import { saveCopy } from '../../packages/cli/src/remote-images/copies.ts'
import { fetchUrl } from '../../packages/cli/src/remote-images/fetch-url.ts'
import { createSvg, serveImages } from '../../packages/cli/test/remote-images/image-server.ts'
import { createProject, readProject } from '../../packages/cli/test/run-podium.ts'
import { BLOCK_MARKERS, createArticle, fill } from '../../packages/compiler/test/helpers/private-content.ts'
import { InputFiles } from '../../packages/editor/src/worker/input-files.ts'
import { getCopyStem } from '../../packages/formats/src/images/downloaded-copy.ts'

const PNG = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
  'base64',
)

function createPost(url: string): string {
  return `# Ponds\n\n## Frogs\n\n![A frog](${url})\n`
}

function compileIn(folder: string, downloadImages = true, name = 'a.md'): Promise<CompiledDeck> {
  return compileArticle(join(folder, name), { outDir: join(folder, 'out'), language: 'en', downloadImages })
}

function readOutput(folder: string): string {
  return Object.values(readProject(join(folder, 'out'))).join('\n')
}

function listCopies(folder: string): string[] {
  return Object.keys(readProject(folder)).filter(path => path.startsWith('downloaded-images/'))
}

describe('the copies', () => {
  it('are requested only with the option, and only if they are missing', async () => {
    const { origin, requests } = await serveImages()
    const source = createPost(`${origin}/frog`)
    const folder = createProject({ 'a.md': source })
    expect((await compileIn(folder, false)).warnings).toEqual([expect.stringMatching(/a\.md:5: .*--download-images/)])
    expect(requests).toHaveLength(0)

    for (const downloads of [true, true, false]) expect((await compileIn(folder, downloads)).warnings).toEqual([])
    expect(requests).toHaveLength(1)
    expect(readOutput(folder)).not.toContain(origin)
    expect(readProject(folder)['a.md']).toBe(source)

    rmSync(join(folder, listCopies(folder)[0]!))
    await compileIn(folder)
    expect(requests).toHaveLength(2)
  })

  it.each(['https://example.org/a.png', '//example.org/a.png#xywh=1,1,1,1', 'https://me:secret@EXAMPLE.org/a.png'])(
    'keep their name for %s',
    url => {
      expect(getCopyStem(url)).toBe('downloaded-images/077c887d094368c9')
    },
  )

  it('are never overwritten, even by two runs at once', async () => {
    const { origin } = await serveImages()
    const folder = createProject({ 'a.md': createPost(origin), 'b.md': createPost(origin) })
    const decks = await Promise.all(['a.md', 'b.md'].map(name => compileIn(folder, true, name)))
    expect(decks.flatMap(({ warnings }) => warnings)).toEqual([])
    expect(readdirSync(join(folder, 'downloaded-images'))).toHaveLength(1)

    const copy = join(folder, listCopies(folder)[0]!)
    writeFileSync(copy, 'mine')
    await saveCopy(join(folder, 'a.md'), origin, 'svg', PNG)
    expect((await compileIn(folder)).warnings).toEqual([expect.stringContaining('Delete it')])
    expect(readFileSync(copy, 'utf8')).toBe('mine')
  })

  it('are not written through a symlink', async () => {
    const { origin } = await serveImages()
    const folder = createProject({ 'a.md': createPost(origin) })
    const elsewhere = createProject()
    symlinkSync(elsewhere, join(folder, 'downloaded-images'), 'junction')
    expect((await compileIn(folder)).warnings).toEqual([expect.stringContaining('symlink')])
    expect(readdirSync(elsewhere)).toEqual([])
  })

  it('are watched before their folder exists, and after it is deleted', async () => {
    const { origin } = await serveImages()
    const folder = createProject({ 'a.md': createPost(origin) })
    const article = join(folder, 'a.md')
    const paths = [article, ...(await compileIn(folder, false)).dependencies]
    const changed = new Set<string>()
    const watcher = watchInputs(paths, [], path => changed.add(path))
    onTestFinished(() => watcher.close())
    await vi.waitUntil(() => changed.has(article) || writeFileSync(article, createPost(origin)), {
      interval: 300,
      timeout: 30_000,
    })

    const copy = join(folder, `${getCopyStem(origin)}.svg`)
    const download = () => compileIn(folder)
    const removeFolder = () => rmSync(join(folder, 'downloaded-images'), { recursive: true })
    for (const change of [download, removeFolder, download, () => rmSync(copy), download]) {
      changed.clear()
      await change()
      await expect.poll(() => [...changed]).toContain(copy)
      watcher.add(paths)
    }
  })

  it('are shown in the web editor', () => {
    const url = 'https://example.org/frog'
    const files = new InputFiles([{ path: `post/${getCopyStem(url)}.png`, bytes: PNG }])
    expect(files.createImageLookup({}, 'is missing')(url)).toMatchObject({ width: 1, isDownloaded: true })
  })
})

describe('a local file with a similar path', () => {
  const PATH = '/other-project/images/frog.svg'

  function createLocalProject(markdown: string): string {
    return createProject({ 'a.md': markdown, 'images/frog.svg': createSvg('Local') })
  }

  it('never replaces the remote image', async () => {
    const { origin, listPaths } = await serveImages()
    const folder = createLocalProject(createPost(origin + PATH))
    const warnings = [expect.stringMatching(/a\.md:5: .*becomes a link.*--download-images/)]
    expect(await compileIn(folder, false)).toMatchObject({ warnings, notices: [] })
    expect(readOutput(folder)).not.toContain('>Local<')
    rmSync(join(folder, 'out'), { recursive: true })

    for (const downloads of [true, true, false]) {
      expect(await compileIn(folder, downloads)).toMatchObject({ warnings: [], notices: [] })
      expect(readOutput(folder)).toContain(`>${PATH}<`)
      expect(readOutput(folder)).not.toContain('>Local<')
    }
    expect(listPaths()).toEqual([PATH])
  })

  it('is not shown if the download fails', async () => {
    const { origin } = await serveImages(response => response.writeHead(404).end())
    const folder = createLocalProject(createPost(origin + PATH))
    const warnings = [expect.stringContaining("wasn't downloaded: the server answered 404")]
    expect(await compileIn(folder)).toMatchObject({ warnings, notices: [] })
    expect(readOutput(folder)).not.toContain('>Local<')
  })
})

describe('a public image', () => {
  it.each([
    ['/ann/ponds/blob/main/blob/a.png', ['/ann/ponds/raw/main/blob/a.png']],
    ['/team/ann/ponds/-/blob/main/a.png?ref_type=heads', ['/team/ann/ponds/-/raw/main/a.png?ref_type=heads']],
    ['/store/files/blob/1/a.png', []],
  ])('is the raw file if %s is a page', async (path, rawPaths) => {
    const { origin, listPaths } = await serveImages((response, requested) =>
      response.end(requested === path && rawPaths.length > 0 ? '<html></html>' : PNG),
    )
    const folder = createProject({ 'a.md': createPost(origin + path) })
    expect((await compileIn(folder)).warnings).toEqual([])
    expect(listPaths()).toEqual([path, ...rawPaths])
    expect(listCopies(folder)).toEqual([`${getCopyStem(origin + path)}.png`])
  })

  it.each([
    '![A](URL)',
    '![A][a]\n\n[a]: URL',
    '<p align="center"><img src="URL" width="300"></p>',
    '[![A](URL)](other.html)',
    'See $x$ and [this ![A](URL) one](other.html).',
    '- One ![A](URL)\n- Two',
    '| A | B |\n| - | - |\n| ![A](URL) | b |',
    '![A](URL#xywh=0,0,400,200)\n\n![B](URL#xywh=400,0,400,200)',
  ])('is downloaded once from %j', async markup => {
    const { origin, listPaths } = await serveImages()
    const folder = createProject({ 'a.md': `# Ponds\n\n## Frogs\n\n${markup.replaceAll('URL', `${origin}/é?w=2`)}` })
    const { problems } = await compileIn(folder)
    expect(problems.filter(({ code }) => code?.includes('image'))).toEqual([])
    expect(listPaths()).toEqual(['/%C3%A9?w=2'])
    expect(readOutput(folder)).toContain(markup.includes('#xywh=') ? './images/detail-' : '<svg xmlns=')
  })

  it('is downloaded for the cover, the logo and an outline', async () => {
    const { origin, listPaths } = await serveImages()
    const folder = createProject({
      'post/a.md': `---\nimage: ${origin}/cover\nlogo: ${origin}/logo\n---\n\n${createPost(`${origin}/frog`)}\nFrogs live in ponds.\n\n![Toad](${origin}/toad)`,
      'a.outline.md': `---\nsource: post/a.md\n---\n\n## Frogs\n<!-- from: "Frogs live in ponds" -->\n\n![](${origin}/frog)`,
    })
    expect((await compileIn(folder, true, 'a.outline.md')).warnings).toEqual([])
    expect(listPaths()).toEqual(['/cover', '/frog', '/logo', '/toad'])
    expect(listCopies(join(folder, 'post'))).toHaveLength(4)
    expect(readdirSync(join(folder, 'out/images'))).toHaveLength(3)
  })

  it('is downloaded for an answer, and from a URL that looks like a formula', async () => {
    const { origin, listPaths } = await serveImages()
    const answer = `Which one?\n\n<!-- answer: This. ![A](${origin}/answer) -->`
    await compileIn(createProject({ 'a.md': `${createPost(`${origin}/$s_1$/frog`)}\n${answer}` }))
    expect(listPaths()).toEqual(['/$s_1$/frog', '/answer'])
  })

  it('is downloaded for a notebook', async () => {
    const { origin } = await serveImages()
    const cells = [{ cell_type: 'markdown', metadata: {}, source: createPost(`${origin}/frog`) }]
    const folder = createProject({ 'a.ipynb': JSON.stringify({ nbformat: 4, metadata: {}, cells }) })
    await compileIn(folder, true, 'a.ipynb')
    expect(readOutput(folder)).toContain('>/frog<')
  })
})

describe('an image that is not shown', () => {
  it.each([
    ...Object.values(BLOCK_MARKERS).map(({ template }) => template),
    '## Newts\n\nWhich one?\n\n<!-- slide: hide -->\n\n<!-- answer: X -->',
    '## Newts X\n\n<!-- slide: hide -->\n\nText.',
    '## Newts\n\nText.[^a]\n\n<!-- slide: hide -->\n\n## Eels\n\nText.\n\n[^a]: X',
    '![Build](ORIGIN/badge.svg) X',
  ])('is neither requested nor published in %j', async template => {
    const { origin, listPaths } = await serveImages()
    const url = `${origin}/newt`
    const folder = createProject({ 'a.md': createArticle(fill(template, `![A](${url})`).replace('ORIGIN', origin)) })
    // Some of these markers are ambiguous, which would stop the output.
    const options = { outDir: join(folder, 'out'), language: 'en', allowLeaks: true }
    await compileArticle(join(folder, 'a.md'), { ...options, downloadImages: true })
    expect(listPaths()).toEqual([])

    await saveCopy(join(folder, 'a.md'), url, 'svg', Buffer.from(createSvg('Unpublished')))
    await compileArticle(join(folder, 'a.md'), options)
    expect(readOutput(folder)).not.toContain('Unpublished')
  })

  it('is not requested for a lesson that is held back', async () => {
    const { origin, listPaths } = await serveImages()
    const folder = createProject({
      'index.md': `---\ntitle: Ponds\nlang: en\nlogo: ${origin}/logo\nimage: ${origin}/unused\nlessons: [1-frogs.md, 2-toads.md]\n---\n`,
      '1-frogs.md': createPost(`${origin}/frog`),
      '2-toads.md': `---\ndraft: true\nimage: ${origin}/cover\n---\n\n${createPost(`${origin}/toad`)}`,
      '_newts.md': createPost(`${origin}/newt`),
    })
    const { decks } = await compileCourse([folder], { outDir: createProject(), downloadImages: true })
    expect(decks.map(({ warnings }) => warnings)).toEqual([[]])
    expect(listPaths()).toEqual(['/frog', '/logo'])
  })
})

describe('a request', () => {
  function sendForever(response: ServerResponse): void {
    const send = () => response.write(Buffer.alloc(1e6))
    response.on('drain', send)
    send()
  }

  it.each<[string, Responder]>([
    ['answered 404', response => response.writeHead(404).end(PNG)],
    [
      'not a PNG',
      response => response.writeHead(200, { 'content-type': 'image/png' }).end(`<html>${createSvg('')}</html>`),
    ],
    ['not a PNG', response => response.end()],
    ['answered 403. Save the image', response => response.writeHead(403).end()],
    ['answered 503. Try again', response => response.writeHead(503).end()],
    ['incomplete', response => response.end(PNG.subarray(0, 58))],
    ['no size', response => response.end('<svg/>')],
    ['more than 5 times', response => response.writeHead(302, { location: '/again' }).end()],
    ['not http', response => response.writeHead(302, { location: 'data:,a' }).end()],
    ['larger than 20 MB', sendForever],
    [
      'larger than 20 MB',
      response => response.writeHead(200, { 'content-encoding': 'gzip' }).end(gzipSync(Buffer.alloc(21e6))),
    ],
    ['ECONNRESET', response => response.write(PNG, () => response.destroy())],
  ])('that fails keeps the placeholder: %s', async (reason, respond) => {
    const { origin } = await serveImages(respond)
    const folder = createProject({ 'a.md': createPost(`${origin}/a.png`) })
    expect((await compileIn(folder)).warnings).toEqual([expect.stringMatching(`a.md:5: .*${reason}`)])
    expect(readOutput(folder)).toContain('layout: placeholder')
    expect(listCopies(folder)).toEqual([])
  })

  it.each([
    ['gzip', gzipSync(PNG)],
    ['br', brotliCompressSync(PNG)],
  ])('decodes %s, and names the copy by its content', async (encoding, body) => {
    const { origin } = await serveImages(response =>
      response.writeHead(200, { 'content-encoding': encoding }).end(body),
    )
    const url = `${origin}/a.jpg`
    const folder = createProject({ 'a.md': createPost(url) })
    await compileIn(folder)
    expect(readFileSync(join(folder, `${getCopyStem(url)}.png`))).toEqual(PNG)
  })

  it('that fails for the logo is reported once, at its line', async () => {
    const { origin } = await serveImages(response => response.writeHead(404).end())
    const folder = createProject({ 'a.md': `---\ntitle: Ponds\nlogo: ${origin}/logo\n---\n\nText.` })
    expect((await compileIn(folder)).warnings).toEqual([expect.stringMatching(/a\.md:3: .*answered 404/)])
  })

  it('follows a redirect to a name in UTF-8', async () => {
    const location = Buffer.from('/café').toString('latin1')
    const { origin, listPaths } = await serveImages((response, path) =>
      response.writeHead(path === '/' ? 302 : 200, { location }).end(PNG),
    )
    await fetchUrl(origin)
    expect(listPaths()).toEqual(['/', '/caf%C3%A9'])
  })

  it('explains a certificate that is not trusted', async () => {
    const { cert, private: key } = await generate()
    const server = createServer({ cert, key })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    vi.stubEnv('PODIUM_ALLOW_PRIVATE_HOSTS', '1')
    onTestFinished(() => {
      vi.unstubAllEnvs()
      server.close()
    })

    const { port } = server.address() as AddressInfo
    await expect(fetchUrl(`https://127.0.0.1:${port}`)).rejects.toThrow('NODE_EXTRA_CA_CERTS')
  })

  it('neither sends nor shows credentials', async () => {
    const { origin, requests } = await serveImages((response, path) => {
      const location = `http://me:hunter2@${response.req.headers.host}/b`
      response.writeHead(path === '/a' ? 302 : 401, { location, 'set-cookie': 'a=b' }).end()
    })
    const folder = createProject({ 'a.md': createPost(`${origin.replace('//', '//me:hunter2@')}/a`) })
    const { warnings } = await compileIn(folder)
    expect(requests.map(({ headers }) => headers.authorization ?? headers.cookie)).toEqual([undefined, undefined])
    expect(warnings.join() + readOutput(folder)).not.toContain('hunter2')
  })

  it.each([
    'http://127.0.0.1',
    'https://127.0.0.1',
    'http://localhost',
    'http://2130706433',
    'http://[::ffff:127.0.0.1]',
  ])('to %s is refused', async host => {
    const { origin, requests } = await serveImages()
    vi.stubEnv('PODIUM_ALLOW_PRIVATE_HOSTS', '')
    await expect(fetchUrl(`${host}:${new URL(origin).port}`)).rejects.toThrow('PODIUM_ALLOW_PRIVATE_HOSTS=1')
    expect(requests).toHaveLength(0)
  })

  it('is checked again after a redirect', async () => {
    const { origin, listPaths } = await serveImages(response => {
      vi.stubEnv('PODIUM_ALLOW_PRIVATE_HOSTS', '')
      response.writeHead(302, { location: '/private' }).end()
    })
    await expect(fetchUrl(origin)).rejects.toThrow('private address')
    expect(listPaths()).toEqual(['/'])
  })

  it('gives up on a body that stalls', async () => {
    const deadline = new AbortController()
    const { origin } = await serveImages(response => response.write(PNG, () => deadline.abort()))
    using timeout = vi.spyOn(AbortSignal, 'timeout').mockReturnValue(deadline.signal)

    await expect(fetchUrl(origin)).rejects.toThrow('30 seconds')
    expect(timeout).toHaveBeenCalledExactlyOnceWith(30_000)
  })
})
