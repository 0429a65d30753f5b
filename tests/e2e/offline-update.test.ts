/** The service worker on an unreliable network. The site has one hand-written lesson, so it needs no build. */
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Browser, Page } from 'playwright-chromium'
import { appendFile, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { dirname, extname, join } from 'node:path'
import { build } from 'rolldown'
import { afterAll, afterEach, beforeEach, expect, it } from 'vitest'
import { writeServiceWorker } from '../../packages/cli/src/site/generate-service-worker.ts'
import { test } from './fixtures.ts'

/** Answers a request in place of the server. */
type Fault = (response: ServerResponse) => unknown

const drop: Fault = response => response.destroy()
const stall: Fault = () => {}
const stallInBody: Fault = response => response.writeHead(200, { 'content-type': 'text/html' }).write('<p>')
const sendUnavailable: Fault = response => response.writeHead(503).end('Unavailable')
const sendNotFound: Fault = response => response.writeHead(404).end('Not found')

const CONTENT_TYPES: Record<string, string> = { '.js': 'text/javascript', '.json': 'application/json' }
const VIDEO = 'lesson/images/clip-0a1b2c3d.webm'

let browser: Browser
let client: string
let folder: string
let url: string
let home: Page
let requests: string[]
let getFault: (path: string) => Fault | undefined

async function respond(request: IncomingMessage, response: ServerResponse) {
  const path = request.url!
  requests.push(path)
  const fault = getFault(path)
  if (fault) return void fault(response)

  const body = await readFile(join(folder, path, path.endsWith('/') ? 'index.html' : '')).catch(() => undefined)
  if (!body) return void sendNotFound(response)
  const type = CONTENT_TYPES[extname(path)] ?? 'text/html'
  response.writeHead(200, { 'content-type': type, 'cache-control': 'no-store' }).end(body)
}

const server = createServer((request, response) => void respond(request, response))

/** Applies a fault to the paths that contain a text, by default to all. */
function breakServer(fault: Fault, text = ''): void {
  getFault = path => (path.includes(text) ? fault : undefined)
}

function restoreServer(): void {
  getFault = () => undefined
}

test.beforeAll(async ({ chromium }) => {
  const { output } = await build({
    input: 'packages/client/src/site/offline-copies.ts',
    output: { format: 'iife', name: 'client' },
    write: false,
  })
  client = output[0].code
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`
  browser = chromium
})
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'podium-test-'))
  requests = []
  restoreServer()
  await writeFile(join(folder, 'index.html'), `<script>${client}</script>`)
  home = await (await browser.newContext()).newPage()
  await home.goto(url)
})
afterEach(async () => {
  await home.context().close()
  await rm(folder, { recursive: true, force: true })
})
afterAll(async () => {
  server.close().closeAllConnections()
})

/** Publishes a lesson that shows its version once for its page, its hashed script and its other script. */
async function publish(version: string, release = 'current'): Promise<void> {
  const asset = `assets/${version}-0a1b2c3d.js`
  const script = `document.body.append(' ${version}')`
  const tags = ['../site.js', asset, 'plain.js'].map(path => `<script src="${path}"></script>`)
  const files = {
    'site.js': `// ${version}`,
    'search.json': `index ${version}`,
    'lesson/index.html': `<body>${version}${tags.join('')}`,
    'lesson/_redirects': '',
    'lesson/plain.js': script,
    [`lesson/${asset}`]: script,
    [VIDEO]: 'video',
  }
  await rm(join(folder, 'lesson'), { recursive: true, force: true })
  for (const [name, text] of Object.entries(files)) {
    await mkdir(dirname(join(folder, name)), { recursive: true })
    await writeFile(join(folder, name), text)
  }
  await writeServiceWorker(join(folder, 'lesson'), { root: '../' })
  if (release === 'current') return

  const worker = join(folder, 'lesson/sw.js')
  const fileLists = (await readFile(worker, 'utf8')).split('\n').slice(1, 3)
  const code = await readFile(`tests/fixtures/released/${release}/service-worker.js`, 'utf8')
  await writeFile(worker, [`const version = "${version}"`, ...fileLists, code].join('\n'))
}

async function waitForActivation(): Promise<void> {
  const isActivated = () =>
    home.evaluate(async () => {
      const registration = await navigator.serviceWorker.getRegistration('lesson/')
      return !registration?.installing && !registration?.waiting && registration?.active?.state === 'activated'
    })
  // Chromium can delay it by five minutes.
  await expect.poll(isActivated, { timeout: 400_000 }).toBe(true)
}

async function downloadLesson(): Promise<void> {
  await home.evaluate(`navigator.serviceWorker.register('lesson/sw.js').then(client.refreshOfflineCopy)`)
  await waitForActivation()
}

/** Does what site.js does on each visit. */
async function sync(version: string, units = [{ folder: 'lesson/' }]): Promise<void> {
  await home.evaluate(`client.syncOfflineCopies(${JSON.stringify({ version, translations: [{ units }] })})`)
}

/** An attempt can join a failing update that the browser started, so this retries as later visits would. */
async function syncUntilUpdated(version: string): Promise<void> {
  restoreServer()
  await expect.poll(() => sync(version).then(() => readCached('lesson/.complete'))).toContain(`// ${version}`)
  await waitForActivation()
}

/** Reads a file from each cache that has it. */
function readCached(path: string): Promise<string[]> {
  return home.evaluate(async path => {
    const responses = await Promise.all((await caches.keys()).map(cacheName => caches.match(path, { cacheName })))
    return Promise.all(responses.flatMap(response => (response ? [response.text()] : [])))
  }, path)
}

async function readLesson(): Promise<string | null> {
  const page = await home.context().newPage()
  await page.goto(`${url}lesson/`)
  const text = await page.locator('body').textContent()
  await page.close()
  return text
}

function readLessonOffline(): Promise<string | null> {
  breakServer(drop)
  return readLesson()
}

it.each([
  ['current', 'a dropped connection', drop],
  ['current', 'a 503', sendUnavailable],
  ['current', 'a 404', sendNotFound],
  ['9d3ebe8a', 'a dropped connection', drop],
])(
  'keeps the copy of the %s worker if %s interrupts an update, and resumes later',
  { tags: 'full' },
  async (release, _, fault) => {
    await publish('v1', release)
    await downloadLesson()

    await publish('v2')
    breakServer(fault, 'plain.js')
    await sync('v2')
    expect(await readCached('search.json')).toEqual(['index v2', 'index v2'])
    expect(await readLessonOffline()).toBe('v1 v1 v1')

    await syncUntilUpdated('v2')
    expect(await readLessonOffline()).toBe('v2 v2 v2')
    expect(await readCached('lesson/')).toHaveLength(1)
    expect(requests.filter(path => path.includes('assets/v2'))).toHaveLength(1)
  },
)

it('keeps a newer page out of the old copy', async () => {
  await publish('v1')
  await downloadLesson()

  await publish('v2')
  breakServer(drop, 'assets/')
  await expect.poll(readLesson).toBe('v2 v2')
  expect(await readLessonOffline()).toBe('v1 v1 v1')
})

it('repairs the copy after the 9d3ebe8a worker has put a newer page into it', { tags: 'full' }, async () => {
  await publish('v1', '9d3ebe8a')
  await downloadLesson()

  await publish('v2')
  breakServer(drop, 'assets/')
  await expect.poll(readLesson).toBe('v2 v2')
  // The page's hashed script is missing.
  await expect.poll(readLessonOffline).toBe('v2 v2')

  await syncUntilUpdated('v2')
  expect(await readLessonOffline()).toBe('v2 v2 v2')
})

it.each(['current', '9d3ebe8a'])(
  'repairs a copy that the %s worker left incomplete',
  { tags: 'full' },
  async release => {
    await publish('v1', release)
    breakServer(drop, 'assets/')
    await downloadLesson()
    expect(await readLessonOffline()).toBe('v1 v1')

    await publish('v1')
    await syncUntilUpdated('v1')
    expect(await readLessonOffline()).toBe('v1 v1 v1')
  },
)

it('updates on a host that never serves one of the files, and keeps a watched video', { tags: 'full' }, async () => {
  await publish('v1')
  breakServer(sendNotFound, '_redirects')
  await downloadLesson()
  await home.evaluate(async video => {
    const registration = await navigator.serviceWorker.getRegistration('lesson/')
    registration!.active!.postMessage([video])
  }, url + VIDEO)
  await expect.poll(() => readCached(VIDEO)).toEqual(['video'])

  await publish('v2')
  await sync('v2')
  await waitForActivation()
  expect(await readLessonOffline()).toBe('v2 v2 v2')
  expect(await readCached(VIDEO)).toEqual(['video'])
})

it.each([
  ['a complete copy in full', true, 'v2 v2 v2'],
  ['only the page of a partial copy', false, 'v2'],
])('with data saver, updates %s', { tags: 'full' }, async (_, isComplete, expected) => {
  await publish('v1')
  await home.evaluate(async () => void (await navigator.serviceWorker.register('lesson/sw.js')))
  await (isComplete ? downloadLesson() : waitForActivation())

  await publish('v2')
  const enableDataSaver = `Object.defineProperty(navigator, 'connection', { value: { saveData: true } })`
  await appendFile(join(folder, 'lesson/sw.js'), enableDataSaver)
  await home.evaluate(async () => void (await (await navigator.serviceWorker.getRegistration('lesson/'))!.update()))
  await waitForActivation()
  expect(await readLessonOffline()).toBe(expected)
})

it.each([
  ['stalls', stall],
  ['stalls after the headers', stallInBody],
  ['answers 503', sendUnavailable],
])('uses the copy after one request if the server %s', { tags: 'full' }, async (_, fault) => {
  await publish('v1')
  await downloadLesson()

  requests = []
  breakServer(fault)
  expect(await readLesson()).toBe('v1 v1 v1')
  expect(requests).not.toContain('/site.js')
  expect(requests).not.toContain('/lesson/plain.js')

  await publish('v2')
  breakServer(drop, 'sw.js')
  server.closeAllConnections()
  await expect.poll(readLesson).toBe('v2 v2 v2')
})

it('deletes a withdrawn lesson even if the 404 arrives after the timeout', async () => {
  await publish('v1')
  await downloadLesson()

  const pending: ServerResponse[] = []
  breakServer(response => pending.push(response))
  expect(await readLesson()).toBe('v1 v1 v1')

  breakServer(sendNotFound)
  for (const response of pending) sendNotFound(response)
  await expect.poll(() => readCached('lesson/')).toEqual([])
})

it('deletes an unlisted lesson only if the list is current', async () => {
  await publish('v2')
  await downloadLesson()

  await sync('v1', [])
  expect(await readCached('lesson/')).toHaveLength(1)
  await sync('v2', [])
  expect(await readCached('lesson/')).toEqual([])
})

it('skips a version whose update failed', { tags: 'full' }, async () => {
  await publish('v1')
  await downloadLesson()

  await publish('v2')
  breakServer(drop, 'plain.js')
  await sync('v2')

  await publish('v3')
  await syncUntilUpdated('v3')
  expect(await readLessonOffline()).toBe('v3 v3 v3')
  expect(await readCached('lesson/')).toHaveLength(1)
})

it('keeps the copy if a login page interrupts an update', { tags: 'full' }, async () => {
  await publish('v1')
  await downloadLesson()

  await publish('v2')
  breakServer(response => response.writeHead(302, { location: '/' }).end(), 'plain.js')
  await sync('v2')
  expect(await readLessonOffline()).toBe('v1 v1 v1')
})

it('keeps the copy if the host answers a missing script with its home page', { tags: 'full' }, async () => {
  await publish('v1')
  await downloadLesson()

  await publish('v2')
  breakServer(response => response.writeHead(200, { 'content-type': 'text/html' }).end('<p>Home'), 'assets/v2')
  await sync('v2')
  expect(await readCached('lesson/assets/v2-0a1b2c3d.js')).toEqual([])
  expect(await readLessonOffline()).toBe('v1 v1 v1')

  await syncUntilUpdated('v2')
  expect(await readLessonOffline()).toBe('v2 v2 v2')
})

it('keeps the copy if its update exceeds the quota', { tags: 'full' }, async () => {
  await publish('v1')
  await downloadLesson()

  await publish('v2')
  const fillQuota = `Cache.prototype.put = () => Promise.reject(new DOMException('Full', 'QuotaExceededError'))`
  await appendFile(join(folder, 'lesson/sw.js'), fillQuota)
  await sync('v2')
  expect(await readLessonOffline()).toBe('v1 v1 v1')
})
