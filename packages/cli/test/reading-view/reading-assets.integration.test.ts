import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { prepareReading, writeReadingView } from '../../src/reading-view/build.ts'

/** Builds a reading view whose font subset and diagram depend on `label`. Returns its files by relative path. */
async function buildFiles(label: string): Promise<Map<string, string>> {
  const out = await mkdtemp(join(tmpdir(), 'podium-test-'))
  onTestFinished(() => rm(out, { recursive: true, force: true }))
  const prepared = await prepareReading({
    source: `# Title\n\n## First\n\nText.\n\n## Second\n\n${label}\n`,
    file: 'article.md',
    links: {},
    slideOf: () => undefined,
  })
  const wide = `<svg width="100" height="50"><title>${label}</title></svg>`
  await writeReadingView(
    {
      ...prepared,
      context: { ...prepared.context, pictures: new Map([['second', { steps: [{ frame: { wide } }] }]]) },
    },
    out,
  )
  const entries = await readdir(out, { recursive: true, withFileTypes: true })
  const paths = entries.filter(entry => entry.isFile()).map(entry => join(entry.parentPath, entry.name))
  return new Map(
    await Promise.all(
      paths.map(async path => [relative(out, path).replaceAll('\\', '/'), await readFile(path, 'latin1')] as const),
    ),
  )
}

it("gives the reading view's assets new names when their content changes", async () => {
  const before = await buildFiles('Pods')
  const after = await buildFiles('Nœuds × čluster')
  const changedInPlace = [...after.keys()].filter(name => before.has(name) && before.get(name) !== after.get(name))
  expect(changedInPlace).toEqual(['index.html'])

  const html = after.get('index.html')!
  const references = [...html.matchAll(/(?:src="|url\((?:\.\/)?)([\w./-]+)[")]/g)].map(match => match[1]!)
  expect(references).toContainEqual(expect.stringMatching(/^assets\/read-[\w-]{8}\.js$/))
  expect(references).toContainEqual(expect.stringMatching(/\.woff2$/))
  expect(references.filter(name => !after.has(name))).toEqual([])
})

it('loads what only pictures, the progress and the offline cache need after the first screen', async () => {
  const files = [...(await buildFiles('Pods'))]
  const readAsset = (prefix: string) => files.find(([name]) => name.startsWith(prefix))![1]

  expect(readAsset('index.html')).not.toMatch(/--actor-kubelet:|rel="stylesheet"(?! media="print")/)
  expect(readAsset('assets/picture-styles-')).toContain('--actor-kubelet:')
  // The header highlights search results with it.
  expect(readAsset('index.html')).toContain('--actor-kube-scheduler-soft:')

  expect(readAsset('assets/read-')).not.toMatch(/next-step|localStorage|serviceWorker/)
  expect(readAsset('assets/read-'), 'a static import').not.toMatch(/\bimport\s*[{"*]/)
})
