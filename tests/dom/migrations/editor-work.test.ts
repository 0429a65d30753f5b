/** Each release's web editor opened a ZIP, got a hidden section and a new one, and then stored and saved the work. */
import type { InputFile, WorkerMethods } from '../../../packages/editor/src/worker/types.ts'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { FIXTURES, readText } from '../../talk/create-clone.ts'

const ARTICLE = 'leçon/pond.md'
const IMAGE = 'leçon/images/été.png'

// Runs the worker's requests in this thread.
vi.mock('../../../packages/editor/src/worker/client.ts', async () => {
  const { unpack } = await import('#formats/documents')
  const { buildEditorDeck } = await import('../../../packages/editor/src/worker/build-deck.ts')
  const { cropImage } = await import('../../../packages/editor/src/worker/crop-image.ts')
  const { InputFiles } = await import('../../../packages/editor/src/worker/input-files.ts')

  let inputFiles = new InputFiles()
  const handlers = {
    files: ({ files }: WorkerMethods['files']['params']) => (inputFiles = new InputFiles(files)),
    unpack: ({ file }: WorkerMethods['unpack']['params']) => unpack(file, { cropImage }),
    deck: (request: WorkerMethods['deck']['params']) => buildEditorDeck(request, inputFiles, new Map()),
  }
  return { callWorker: async (kind: keyof typeof handlers, params: never) => handlers[kind](params) }
})

/** The editor keeps its files in modules, so each test loads it again, as a new tab would. */
async function loadEditor() {
  vi.resetModules()
  return {
    ...(await import('../../../packages/editor/src/article-state.ts')),
    ...(await import('../../../packages/editor/src/open-files.ts')),
    ...(await import('../../../packages/editor/src/slidev-client.ts')),
    ...(await import('../../../packages/editor/src/unsaved-work.ts')),
  }
}

type Editor = Awaited<ReturnType<typeof loadEditor>>

function readZip(release: string, name: string): InputFile {
  return { path: name, bytes: new Uint8Array(readFileSync(join(FIXTURES, release, 'editor', name))) }
}

/** The editor has the ZIP's text, and would save its image with it. */
function expectAllFiles({ article, sourceArchive }: Editor, zip: InputFile): void {
  const stored = unzipSync(zip.bytes)

  expect(Object.keys(stored).toSorted()).toEqual([IMAGE, ARTICLE])
  expect(article.text).toBe(strFromU8(stored[ARTICLE]!))
  expect(sourceArchive.value).toEqual({
    path: ARTICLE,
    files: [{ path: IMAGE, bytes: stored[IMAGE] }],
    unreadFiles: [],
  })
}

function expectPublicSlides({ article, deck }: Editor): void {
  expect(article.problem).toBeUndefined()

  const { text, warnings, assets } = deck.value!
  expect(warnings).toEqual([])
  expect(text).toMatch(/L’étang.*Frogs lay their eggs.*A heron waits.*I typed this in the editor, déjà/s)
  expect(text).not.toContain('PRIVATE')
  expect(Object.values(assets)).toEqual([IMAGE])
}

beforeEach(() => sessionStorage.clear())

describe.each(['9b7368f', '0.14.0', '0.15.0'])('the work of %s', release => {
  const zip = readZip(release, 'pond.zip')

  it('opens from its ZIP', async () => {
    const editor = await loadEditor()

    await editor.openFiles([zip])
    await editor.recompile()

    expectAllFiles(editor, zip)
    expectPublicSlides(editor)
  })

  it("is restored from the tab's storage, and is still unsaved", async () => {
    const stored: Record<string, string> = JSON.parse(readText(FIXTURES, release, 'editor/session-storage.json'))
    for (const [key, value] of Object.entries(stored)) sessionStorage.setItem(key, value)
    const editor = await loadEditor()

    editor.restoreAndTrackUnsavedWork()
    await editor.recompile()

    expectAllFiles(editor, zip)
    expectPublicSlides(editor)
    expect(editor.isChanged.value).toBe(true)
  })
})

it("opens a ZIP in which 9b7368f's Hide button wrote `this, hide`, with an error in place of the slides", async () => {
  const zip = readZip('9b7368f', 'hidden-slide.zip')
  const editor = await loadEditor()

  await editor.openFiles([zip])
  await editor.recompile()

  const { text, problem } = editor.article
  expectAllFiles(editor, zip)
  expect(problem?.message).toContain('hide start')
  expect(text.split('\n')[problem!.line! - 1]).toBe('<!-- slide: this, hide -->')
  expect(editor.deck.value).toBeUndefined()
})

it('opens a ZIP that includes a Windows-1252 file, names that file and keeps its bytes', async () => {
  const code = strToU8('print("été")', true)
  const text = '# Pond\n\n## Frogs\n\nFrogs lay their eggs.\n\n<<< ./frog.py\n'
  const editor = await loadEditor()

  await editor.openFiles([{ path: 'pond.zip', bytes: zipSync({ 'pond.md': strToU8(text), 'frog.py': code }) }])
  await editor.recompile()

  expect(editor.sourceArchive.value?.files).toEqual([{ path: 'frog.py', bytes: code }])
  expect(editor.deck.value?.text).toContain('Frogs lay their eggs.')
  expect(editor.deck.value?.text).not.toContain('\uFFFD')
  expect(JSON.stringify(editor.deck.value?.warnings)).toMatch(/frog\.py.*as UTF-8/)
})
