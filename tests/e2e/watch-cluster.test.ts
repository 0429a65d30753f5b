// @module-tag full
import type { ChildProcess } from 'node:child_process'
import type { Browser, Page } from 'playwright-chromium'
import { execFile, spawn } from 'node:child_process'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { promisify, stripVTControlCharacters } from 'node:util'
import { afterAll, afterEach, expect, it } from 'vitest'
import { projectRoot } from '../../packages/cli/src/log/run-command.ts'
import { findFreePort } from '../../packages/cli/test/free-port.ts'
import { readPdf } from '../../packages/cli/test/read-pdf.ts'
import { PODIUM_CLI } from '../../packages/cli/test/run-podium.ts'
import { isFullRun } from '../../packages/compiler/test/sweep.ts'
import { hasKubectlSince } from '../../packages/live/test/real-kubectl.ts'
import { stopProcess } from './engines/engine.ts'
import { test } from './fixtures.ts'
import { serveFolder } from './serve.ts'

const hasKubectl = hasKubectlSince(24)

/** Generous, because other processes may be using the CPU. */
const WAIT_OPTIONS = { timeout: 120_000 }

let home: string
let env: NodeJS.ProcessEnv
let browser: Browser
const started: ChildProcess[] = []

test.beforeAll(async ({ chromium }) => {
  home = await mkdtemp(join(tmpdir(), 'podium-yours-'))
  // Never use the machine's kubeconfig. Podium's cache is reused, because replaying scenes takes minutes on a busy
  // machine.
  env = { ...process.env, KUBECONFIG: join(home, 'config') }
  browser = chromium
})
afterEach(async () => {
  await Promise.all(browser.contexts().map(context => context.close()))
  await Promise.all(started.map(stopProcess))
})
afterAll(() => rm(home, { recursive: true }))

/**
 * Starts a long-running command.
 * @returns the process, and the first group of `pattern` in its output
 * @throws {Error} with the output if it never matches
 */
async function startPodium(args: string[], pattern: RegExp): Promise<{ child: ChildProcess; found: string }> {
  const child = spawn(process.execPath, [PODIUM_CLI, ...args], { cwd: projectRoot, env })
  started.push(child)
  let text = ''
  const found = await new Promise<string>((resolve, reject) => {
    setTimeout(
      () => reject(new Error(`podium ${args.join(' ')} didn't say ${pattern}: ${text}`)),
      WAIT_OPTIONS.timeout,
    ).unref()
    const read = (data: unknown) => {
      text += String(data)
      // Slidev colours its URLs, even in CI.
      const [, found] = pattern.exec(stripVTControlCharacters(text)) ?? []
      if (found) resolve(found)
    }
    child.stdout.on('data', read)
    child.stderr.on('data', read)
    child.on('close', code => reject(new Error(`podium ${args.join(' ')} ended with ${code}: ${text}`)))
  })
  return { child, found }
}

function startCluster(port = '0') {
  return startPodium(['cluster', '--kubeconfig', env.KUBECONFIG!, '--port', port], /127\.0\.0\.1:(\d+)/)
}
const runKubectl = (...args: string[]) => promisify(execFile)('kubectl', args, { env })

/** Presents an article with one scene, on its second slide. */
async function presentScene(args: string[], pattern: RegExp) {
  const article = join(home, 'lost.md')
  await writeFile(article, '# Nodes\n\n## A node is lost\n\n<!-- slide: scene node-lost -->\n')
  const port = await findFreePort()
  const server = await startPodium(['present', article, ...args, '--no-open', '--port', `${port}`], pattern)
  return { ...server, sceneUrl: `http://localhost:${port}/2` }
}

/** Opens a slide with a scene and enters interactive mode. */
async function enterInteractiveMode(pageUrl: string): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 } })
  await page.goto(pageUrl, WAIT_OPTIONS)
  await page.locator('.view-scene:visible').first().waitFor(WAIT_OPTIONS)
  await page.keyboard.press('t')
  await page.locator('.live-cluster[data-ready]').waitFor(WAIT_OPTIONS)
  return page
}

function expectCaption(page: Page, args: string | RegExp) {
  return expect.poll(() => page.locator('.said').textContent(), WAIT_OPTIONS).toMatch(args)
}
function waitForObjectText(page: Page, card: string, args: string) {
  return page
    .locator(`[data-part="${card}"]:not([data-away])`, { has: page.getByText(args, { exact: true }) })
    .waitFor(WAIT_OPTIONS)
}

it.runIf(hasKubectl)(
  'mirrors kubectl changes on a slide, across a restart of the API server (needs kubectl)',
  { timeout: 900_000 },
  async () => {
    const { child: cluster, found: port } = await startCluster()
    const { child: talk, sceneUrl } = await presentScene(['--context', 'podium'], /(http:\S+:\d+\/)\s/)
    const page = await enterInteractiveMode(sceneUrl)
    // The view is read-only.
    expect(await page.locator('.live-cluster :is(button, input, textarea)').allTextContents()).toEqual([
      '',
      'Back to the scene (Esc)',
    ])

    await runKubectl('create', 'deployment', 'web', '--image=nginx', '--replicas=2')
    await waitForObjectText(page, 'Deployment/web', '2 of 2 ready')
    await stopProcess(cluster)
    await expectCaption(page, /podium isn’t responding/)
    await startCluster(port)
    await runKubectl('create', 'deployment', 'again', '--image=nginx')
    await waitForObjectText(page, 'Deployment/again', '1 of 1 ready')
    await expect.poll(() => page.locator('[data-part="Deployment/web"]:not([data-away])').count()).toBe(0)

    // Other origins can't read the cluster.
    const steps = new URL('your-cluster', sceneUrl)
    expect((await fetch(steps, { headers: { origin: 'http://other.example' } })).status).toBe(403)
    await stopProcess(talk)

    const { child: watch, found: pageUrl } = await startPodium(['watch', '--all-namespaces'], /open (http\S+)/)
    const phone = await browser.newPage({ viewport: { width: 390, height: 844 }, locale: 'fr-FR' })
    await phone.goto(pageUrl)
    await waitForObjectText(phone, 'Deployment/again', '1 sur 1 prêt')
    await phone.evaluate(() => document.fonts.ready)
    expect(
      await phone.evaluate(() => [
        document.fonts.check('18px "Inter Variable"', 'a'),
        document.documentElement.scrollWidth,
      ]),
    ).toEqual([true, 390])
    expect((await fetch(new URL('/your-cluster', pageUrl))).status).toBe(404)
    await stopProcess(watch)
  },
)

/** Starts recording each new caption. Returns a function that reads them. */
async function recordCaptions(page: Page): Promise<() => Promise<string[]>> {
  await page.evaluate(() => {
    const caption = document.querySelector('.said')!
    const all: string[] = ((globalThis as any).seenCaptions = [])
    new MutationObserver(
      () => caption.textContent!.trim() !== all.at(-1) && all.push(caption.textContent!.trim()),
    ).observe(caption, { childList: true, characterData: true, subtree: true })
  })
  return () => page.evaluate(() => (globalThis as any).seenCaptions)
}

it.runIf(hasKubectl)(
  'narrates a rollout in order, and saves a recording that plays on a slide, in the site and in the PDF (needs kubectl)',
  { timeout: 900_000 },
  async () => {
    const { child: cluster } = await startCluster()
    await runKubectl('create', 'deployment', 'web', '--image=nginx:1.25', '--replicas=3')
    await runKubectl('rollout', 'status', 'deployment/web')
    const recording = join(home, 'rollout.story')
    const { child: watch, found: pageUrl } = await startPodium(['watch', '--record', recording], /open (http\S+)/)
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 } })
    await page.goto(pageUrl)
    await waitForObjectText(page, 'Deployment/web', 'nginx:1.25')
    const readCaptions = await recordCaptions(page)
    await runKubectl('set', 'image', 'deployment/web', 'nginx=nginx:1.26')
    await runKubectl('rollout', 'status', 'deployment/web')
    // The rollout has finished, but the playback is still behind.
    await page.getByRole('button', { name: /s behind, \d+ more to show/ }).waitFor(WAIT_OPTIONS)
    const matchTarget = (kind: string) => expect.stringMatching(new RegExp(`→ ${kind}/[\\w-]+$`))
    await expect
      .poll(async () => (await readCaptions()).slice(0, 4), WAIT_OPTIONS)
      .toEqual([
        expect.stringMatching(/^kubectl → Deployment\/web$/),
        matchTarget('ReplicaSet'),
        matchTarget('Pod'),
        matchTarget('Pod'),
      ])
    expect((await readCaptions()).filter(sentence => sentence.includes(' · '))).toEqual([])
    await page.keyboard.press('End')
    await page.getByRole('button', { name: /more to show/ }).waitFor({ state: 'detached', ...WAIT_OPTIONS })
    await waitForObjectText(page, 'Deployment/web', '3 of 3 ready')
    await stopProcess(watch)
    await stopProcess(cluster)

    const run = (...args: string[]) =>
      promisify(execFile)(process.execPath, [PODIUM_CLI, ...args], { cwd: projectRoot, env })
    const { stdout: list } = await run('recording', recording)
    expect(list).toContain('ReplicaSet')
    // The talk's site plays a recording too.
    if (!isFullRun) return

    const steps = list
      .split('\n')
      .slice(1, 5)
      .map(
        (line, at) =>
          `${line.split(' ')[0]} ` +
          `${['Three pods run.', 'One word changes.', 'A second version.', 'Its first pod.'][at]}`,
      )
    const article = join(home, 'monday.md')
    await writeFile(
      article,
      '---\nlang: en\n---\n\n# Monday\n\n## What happened\n\n' +
        `<!-- slide: recording rollout.story\n${steps.join('\n')}\n-->\n`,
    )
    await run('build', article)
    const site = await serveFolder(join(home, 'monday-site'))
    await page.goto(`${site.url}#/2?clicks=1`)
    await page.getByText('One word changes.').first().waitFor(WAIT_OPTIONS)
    await waitForObjectText(page, 'Deployment/web', 'nginx:1.26')
    await page.goto(`${site.url}read/`)
    await page.getByRole('link', { name: 'Play from the start' }).click()
    await page.getByText('Three pods run.').first().waitFor(WAIT_OPTIONS)
    await page.getByRole('button', { name: 'Next step' }).click({ clickCount: 3 })
    await page.getByText('Its first pod.').first().waitFor(WAIT_OPTIONS)
    await site.close()
    const { pages } = await readPdf(await readFile(join(home, 'monday-site', 'slides.pdf')))
    expect(pages.join(' ')).toContain('Its first pod.')
  },
)

it.runIf(hasKubectl)(
  'lets kubectl control the scene in interactive mode, and says which slide to open first (needs kubectl)',
  { timeout: 600_000 },
  async () => {
    // Podium writes its kubeconfig under HOME.
    env.HOME = home
    const { child: talk, found, sceneUrl } = await presentScene(['--cluster'], /KUBECONFIG[= ]["']?([^"'\s]+)/)
    env.KUBECONFIG = found
    await expect(runKubectl('get', 'pods')).rejects.toThrow(
      /open one with a scene or an exercise \(2\) and press t there/,
    )
    const page = await enterInteractiveMode(sceneUrl)
    await runKubectl('scale', 'deployment', 'web', '--replicas=5')
    await waitForObjectText(page, 'Deployment/web', '5 of 5 ready')
    await stopProcess(talk)
  },
)
