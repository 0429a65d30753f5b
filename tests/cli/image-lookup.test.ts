import { Buffer } from 'node:buffer'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, describe, expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { buildReadingView, compile } from '#compiler'
import { createImageLookup } from '../../packages/cli/src/deck/image-lookup.ts'
import { InputFiles } from '../../packages/editor/src/worker/input-files.ts'

const folder = mkdtempSync(join(tmpdir(), 'podium-ZQ-'))
const project = join(folder, 'my talk')
afterAll(() => rmSync(folder, { recursive: true }))

function addFile(path: string, content: string | Uint8Array): void {
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, content)
}

function publish(body: string) {
  const { find, files } = createImageLookup(join(project, 'posts/a.md'), join(folder, 'slides.md'))
  const source = `---\ntitle: Ponds\nlang: en\n---\n\n## A pond\n\n${body}\n`
  const deck = compile(source, { file: 'a.md', findImage: find })
  const reading = buildReadingView(source, { file: 'a.md', findImage: find })

  return { ...deck, files: [...files.values()], outputs: deck.text + JSON.stringify(reading.passages) }
}

addFile(join(project, 'package.json'), '{}')
addFile(join(project, 'posts/a.md'), '')

describe('an absolute path', () => {
  const inside = join(project, 'data/été.svg')
  const outside = join(folder, 'other/été.svg')
  const inBackup = join(folder, 'backup/my talk/data/été.svg')
  const hidden = join(project, '.private/été.svg')
  for (const path of [inside, outside, inBackup, hidden])
    addFile(path, '<svg xmlns="http://www.w3.org/2000/svg" width="800" height="400"/>')
  symlinkSync(dirname(outside), join(project, 'linked'), 'junction')

  it.each([
    ['a path', `![${inside}](${inside})`],
    ['a file URL', `![](${pathToFileURL(inside).href})`],
    ['an HTML image', `<img src="${pathToFileURL(inside).href}">`],
    ['a path on Windows', String.raw`![](C:\Users\ZQ\my talk\data\été.svg)`],
    ['another drive', String.raw`<img src="Z:\ZQ\my talk\data\été.svg">`],
    ['a file URL on Windows', '![](file:///C:/Users/ZQ/my%20talk/data/%C3%A9t%C3%A9.svg)'],
    ['another root', '![/workspaces/ZQ/my talk/data/été.svg](/workspaces/ZQ/my talk/data/été.svg)'],
  ])('shows an image of the project from %s, without its folders', (_, image) => {
    const { outputs, warnings, notices } = publish(image)

    expect(outputs).toContain('<img src="./images/t-')
    expect(outputs).not.toMatch(/ZQ|my talk/)
    expect(warnings).toEqual([])
    expect(notices.map(({ message }) => message)).toEqual([expect.stringMatching(/Write \.\.\/data\/été\.svg$/)])
  })

  it.each([
    ['another folder', outside],
    ['a file URL', pathToFileURL(outside).href],
    ['a copy of the project', inBackup],
    ['a hidden folder', hidden],
    ['a link that leaves the project', join(project, 'linked/été.svg')],
    ['a parent folder', `${project}/../other/été.svg`],
    ['a parent folder on Windows', String.raw`C:\ZQ\my talk\..\other\été.svg`],
    ['another folder on Windows', String.raw`C:\Users\ZQ\data\été.svg`],
  ])('asks to copy an image from %s', (_, path) => {
    const { outputs, warnings, files } = publish(`![A pond](${path})`)

    expect(files).toEqual([])
    expect(outputs).not.toMatch(/ZQ|my talk/)
    expect(warnings.map(({ message }) => message)).toEqual([expect.stringContaining('Copy it next to the article')])
  })
})

describe('a .mov', () => {
  const original = readFileSync(resolveProjectPath('tests/fixtures/media-metadata/clip.mov'))

  function createClip(video: string, sound: string): Buffer {
    const text = original.toString('latin1').replaceAll('avc1', video).replaceAll('raw ', sound)
    return Buffer.from(text, 'latin1')
  }

  function findInEditor(bytes: Uint8Array) {
    return new InputFiles([{ path: 'clip.mov', bytes }]).createImageLookup({}, 'not found')('clip.mov')
  }

  it('is published as an MP4 file without its metadata', () => {
    const clip = createClip('avc1', 'mp4a')
    addFile(join(project, 'posts/clip.MOV'), clip)
    const { text, warnings, files } = publish('![A clip](clip.MOV)')

    expect(text).toMatch(/<video src="\.\/images\/clip-\w+\.mp4"/)
    expect(Buffer.from(files[0]!).toString('latin1')).not.toMatch(/ZQ|\+48\.8577/)
    expect(warnings).toEqual([])
    expect(findInEditor(clip)).toMatchObject({ url: expect.stringMatching(/\.mp4$/) })
  })

  it.each([
    [/codec HEVC.* Convert it to H\.264/, createClip('hvc1', 'mp4a'), false],
    [/codec ProRes/, createClip('apcn', 'sowt'), false],
    [/codec "rle"/, createClip('rle ', 'mp4a'), false],
    [/not a valid video/, original.subarray(0, 30), false],
    [/sound in the codec PCM/, original, true],
  ])('gets the warning %s', (message, clip, isShown) => {
    addFile(join(project, 'posts/clip.mov'), clip)
    const { text, warnings } = publish('![A clip](clip.mov)')

    expect(warnings).toMatchObject([{ line: 8, message: expect.stringMatching(message) }])
    expect(text.includes('<video')).toBe(isShown)
    expect(findInEditor(clip)).toMatchObject({ [isShown ? 'warning' : 'problem']: expect.stringMatching(message) })
  })
})

describe('a relative path with backslashes', () => {
  const paths = [
    'posts/figures/net.svg',
    'posts/figures/_net.svg',
    'posts/figures/_old/net.svg',
    'posts/figures/my_pond.svg',
    'posts/figures/(old)/net.svg',
    'posts/my figures/net.svg',
    'posts/my_net.svg',
    'img/net.svg',
  ]
  const createSvg = (path: string) =>
    Buffer.from(`<svg xmlns="http://www.w3.org/2000/svg" width="${801 + paths.indexOf(path)}" height="400"/>`)
  for (const path of paths) addFile(join(project, path), createSvg(path))

  it.each([
    [String.raw`![](figures\net.svg)`, 'posts/figures/net.svg'],
    [String.raw`![](.\figures\net.svg "A net")`, 'posts/figures/net.svg'],
    [String.raw`![](figures\\net.svg)`, 'posts/figures/net.svg'],
    ['![](figures%5Cnet.svg)', 'posts/figures/net.svg'],
    [String.raw`![](figures\_net.svg)`, 'posts/figures/_net.svg'],
    [String.raw`![](figures\_old\net.svg)`, 'posts/figures/_old/net.svg'],
    [String.raw`![](<figures\(old)\net.svg>)`, 'posts/figures/(old)/net.svg'],
    [String.raw`![](<my figures\net.svg>)`, 'posts/my figures/net.svg'],
    [String.raw`![](..\img\net.svg)`, 'img/net.svg'],
    [String.raw`![](.\..\img\net.svg)`, 'img/net.svg'],
    [String.raw`![](\img\net.svg)`, 'img/net.svg'],
    [String.raw`> [![A [big] net](figures\_old\net.svg)](https://example.com)`, 'posts/figures/_old/net.svg'],
    [String.raw`<div>See</div>${'\n\n'}![](figures\_net.svg) <b>here</b>`, 'posts/figures/_net.svg'],
    [String.raw`![][net]${'\n\n'}[net]: figures\_old\net.svg "A net"`, 'posts/figures/_old/net.svg'],
    [String.raw`![net]${'\n\n'}[net]: figures\_net.svg`, 'posts/figures/_net.svg'],
    [String.raw`<img src="figures\_old\net.svg">`, 'posts/figures/_old/net.svg'],
    [String.raw`![](my\_net.svg)`, 'posts/my_net.svg'],
    [String.raw`![](figures\my\_pond.svg)`, 'posts/figures/my_pond.svg'],
  ])('shows the image of %j, in the CLI and in the editor', (image, path) => {
    const { warnings, files } = publish(image)
    expect(warnings).toEqual([])
    expect(files.map(bytes => Buffer.from(bytes))).toEqual([createSvg(path)])

    const found = {}
    const opened = new InputFiles(paths.map(name => ({ path: name, bytes: createSvg(name) })))
    compile(`## A pond\n\n${image}\n`, { file: 'a.md', findImage: opened.createImageLookup(found, 'missing') })
    expect(Object.values(found)).toContain(path)
  })

  it('is found in a ZIP file whose names have them too', () => {
    const opened = new InputFiles([{ path: String.raw`figures\net.svg`, bytes: createSvg('img/net.svg') }])
    expect(opened.createImageLookup({}, 'missing')(String.raw`figures\net.svg`)).toHaveProperty('url')
  })

  it.each([String.raw`..\other\été.svg`, String.raw`.private\été.svg`, String.raw`linked\été.svg`])(
    'reads nothing outside the repository or in a hidden folder: %s',
    url => {
      const repository = join(folder, 'repository')
      addFile(join(repository, '.git/HEAD'), '')
      addFile(join(repository, '.private/été.svg'), createSvg('img/net.svg'))
      rmSync(join(repository, 'linked'), { force: true })
      symlinkSync(join(folder, 'other'), join(repository, 'linked'), 'junction')

      const { find, files } = createImageLookup(join(repository, 'a.md'), join(repository, 'slides.md'))
      const { warnings } = compile(`## A pond\n\n![](${url})\n`, { file: 'a.md', findImage: find })
      expect(warnings.map(({ code }) => code)).toEqual(['image-not-loaded'])
      expect(files.size).toBe(0)
    },
  )
})
