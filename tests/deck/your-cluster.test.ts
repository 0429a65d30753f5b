import type { ChildProcess } from 'node:child_process'
import type { Browser, Page } from 'playwright-chromium'
import { execFile, spawn } from 'node:child_process'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { promisify, stripVTControlCharacters } from 'node:util'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { projectRoot } from '../../src/cli/command.ts'
import { readPdf } from '../../src/cli/pdf/read-pdf.ts'
import { hasKubectlSince } from '../live/real-kubectl.ts'
import { launchBrowser } from './browser.ts'
import { serveFolder } from './serve.ts'

const hasKubectl = hasKubectlSince(24)

/** Another program may have the processor. */
const patience = { timeout: 120_000 }

let home: string
let env: NodeJS.ProcessEnv
let browser: Browser
const started: ChildProcess[] = []

beforeAll(async () => {
  home = await mkdtemp(join(tmpdir(), 'podium-yours-'))
  // Never the machine's own kubeconfig. What Podium has played and kept is taken as it is:
  // to play scenes anew takes minutes on a busy machine.
  env = { ...process.env, KUBECONFIG: join(home, 'config') }
  browser = await launchBrowser()
})
afterAll(async () => {
  started.forEach(child => child.kill())
  await browser?.close()
  await rm(home, { recursive: true })
})

/**
 * Starts a command that goes on running.
 * @returns what its first lines say, found by a pattern.
 * @throws Error with all that it wrote if they don't come
 */
async function start(words: string[], pattern: RegExp): Promise<{ child: ChildProcess, found: string }> {
  const child = spawn(process.execPath, ['src/cli/podium.ts', ...words], { cwd: projectRoot, env })
  started.push(child)
  let text = ''
  const found = await new Promise<string>((resolve, reject) => {
    setTimeout(
      () => reject(new Error(`podium ${words.join(' ')} didn't say ${pattern}: ${text}`)),
      patience.timeout,
    ).unref()
    const read = (data: unknown) => {
      text += String(data)
      // Slidev colours its addresses, in continuous integration too.
      const [, found] = pattern.exec(stripVTControlCharacters(text)) ?? []
      if (found)
        resolve(found)
    }
    child.stdout.on('data', read)
    child.stderr.on('data', read)
    child.on('close', code => reject(new Error(`podium ${words.join(' ')} ended with ${code}: ${text}`)))
  })
  return { child, found }
}

async function stop(child: ChildProcess) {
  await new Promise((resolve) => {
    child.on('close', resolve)
    child.kill()
  })
}

function startCluster(port = '0') {
  return start(['cluster', '--kubeconfig', env.KUBECONFIG!, '--port', port], /127\.0\.0\.1:(\d+)/)
}
const kubectl = (...words: string[]) => promisify(execFile)('kubectl', words, { env })

/** Presents an article with one scene, on its second slide. */
async function presentScene(words: string[], pattern: RegExp) {
  const article = join(home, 'lost.md')
  await writeFile(article, '# Nodes\n\n## A node is lost\n\n<!-- slide: scene node-lost -->\n')
  return start(['present', article, ...words, '--no-open'], pattern)
}

/** Opens a slide with a scene, and takes it over. */
async function takeOver(address: string): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 } })
  await page.goto(address, patience)
  await page.locator('.board-scene:visible').first().waitFor(patience)
  await page.keyboard.press('t')
  await page.locator('.live-cluster[data-ready]').waitFor(patience)
  return page
}

function says(page: Page, words: string | RegExp) {
  return expect.poll(() => page.locator('.said').textContent(), patience).toMatch(words)
}
function shows(page: Page, card: string, words: string) {
  return page
    .locator(`[data-part="${card}"]:not([data-away])`, { has: page.getByText(words, { exact: true }) })
    .waitFor(patience)
}

it.runIf(hasKubectl)(
  'shows on a slide what is typed in a terminal, through a restart of the server',
  { timeout: 900_000 },
  async () => {
    const { child: cluster, found: port } = await startCluster()
    const { child: talk, found: url } = await presentScene(['--context', 'podium'], /(http:\S+:\d+\/)\s/)
    const page = await takeOver(`${url}2`)
    // It only reads.
    expect(await page.locator('.live-cluster :is(button, input, textarea)').allTextContents()).toEqual([
      '',
      'Back to the film (Esc)',
    ])

    await kubectl('create', 'deployment', 'web', '--image=nginx', '--replicas=2')
    await shows(page, 'Deployment/web', '2 of 2 ready')
    await stop(cluster)
    await says(page, /podium doesn’t answer/)
    await startCluster(port)
    await kubectl('create', 'deployment', 'again', '--image=nginx')
    await shows(page, 'Deployment/again', '1 of 1 ready')
    expect(await page.locator('[data-part="Deployment/web"]:not([data-away])').count()).toBe(0)

    // Whoever the talk doesn't answer doesn't see the cluster.
    const steps = new URL('your-cluster', url)
    expect((await fetch(steps, { headers: { origin: 'http://other.example' } })).status).toBe(403)
    await stop(talk)

    const { child: watch, found: address } = await start(['watch', '--all-namespaces'], /open (http\S+)/)
    const phone = await browser.newPage({ viewport: { width: 390, height: 844 }, locale: 'fr-FR' })
    await phone.goto(address)
    await shows(phone, 'Deployment/again', '1 sur 1 prêt')
    expect(
      await phone.evaluate(() => [document.fonts.check('18px "Inter Variable"'), document.documentElement.scrollWidth]),
    ).toEqual([true, 390])
    expect((await fetch(new URL('/your-cluster', address))).status).toBe(404)
    await stop(watch)
  },
)

/** What the page says from now on, each sentence once. */
async function listen(page: Page): Promise<() => Promise<string[]>> {
  await page.evaluate(() => {
    const said = document.querySelector('.said')!
    const all: string[] = (globalThis as any).told = []
    new MutationObserver(() => said.textContent!.trim() !== all.at(-1) && all.push(said.textContent!.trim())).observe(
      said,
      { childList: true, characterData: true, subtree: true },
    )
  })
  return () => page.evaluate(() => (globalThis as any).told)
}

it.runIf(hasKubectl)(
  'tells a rollout in order, and keeps it: it plays on a slide, in the site and on paper',
  { timeout: 900_000 },
  async () => {
    const { child: cluster } = await startCluster()
    await kubectl('create', 'deployment', 'web', '--image=nginx:1.25', '--replicas=3')
    await kubectl('rollout', 'status', 'deployment/web')
    const story = join(home, 'rollout.story')
    const { child: watch, found: address } = await start(['watch', '--keep', story], /open (http\S+)/)
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 } })
    await page.goto(address)
    await shows(page, 'Deployment/web', 'nginx:1.25')
    const told = await listen(page)
    await kubectl('set', 'image', 'deployment/web', 'nginx=nginx:1.26')
    await kubectl('rollout', 'status', 'deployment/web')
    // The cluster is done, the story isn't.
    await page.getByRole('button', { name: /s behind, \d+ more to tell/ }).waitFor(patience)
    const card = (kind: string) => expect.stringMatching(new RegExp(`→ ${kind}/[\\w-]+$`))
    await expect
      .poll(async () => (await told()).slice(0, 4), patience)
      .toEqual([expect.stringMatching(/^kubectl → Deployment\/web$/), card('ReplicaSet'), card('Pod'), card('Pod')])
    expect((await told()).filter(sentence => sentence.includes(' · '))).toEqual([])
    await page.keyboard.press('End')
    await page.getByRole('button', { name: /more to tell/ }).waitFor({ state: 'detached', ...patience })
    await shows(page, 'Deployment/web', '3 of 3 ready')
    await stop(watch)
    await stop(cluster)

    const run = (...words: string[]) =>
      promisify(execFile)(process.execPath, ['src/cli/podium.ts', ...words], { cwd: projectRoot, env })
    const { stdout: list } = await run('story', story)
    const steps = list
      .split('\n')
      .slice(1, 5)
      .map(
        (line, at) =>
          `${line.split(' ')[0]} `
          + `${['Three pods run.', 'One word changes.', 'A second version.', 'Its first pod.'][at]}`,
      )
    const article = join(home, 'monday.md')
    await writeFile(
      article,
      '---\nlang: en\n---\n\n# Monday\n\n## What happened\n\n'
      + `<!-- slide: story rollout.story\n${steps.join('\n')}\n-->\n`,
    )
    await run('build', article)
    const site = await serveFolder(join(home, 'monday-site'))
    await page.goto(`${site.url}#/2?clicks=1`)
    await page.getByText('One word changes.').first().waitFor(patience)
    await shows(page, 'Deployment/web', 'nginx:1.26')
    await page.goto(`${site.url}read/`)
    await page.getByText('Its first pod.').first().waitFor(patience)
    await site.close()
    const { pages } = await readPdf(await readFile(join(home, 'monday-site', 'slides.pdf')))
    expect(pages.join(' ')).toContain('Its first pod.')
  },
)

it.runIf(hasKubectl)(
  'lets a terminal work on the scene that was taken over, and says before which slide to open',
  { timeout: 600_000 },
  async () => {
  // There it writes how to reach its cluster.
    env.HOME = home
    const { child: talk, found } = await presentScene(['--cluster', '--port', '3961'], /KUBECONFIG[= ]["']?([^"'\s]+)/)
    env.KUBECONFIG = found
    await expect(kubectl('get', 'pods')).rejects.toThrow(/open one with a scene or a task \(2\) and press t there/)
    const page = await takeOver('http://localhost:3961/2')
    await kubectl('scale', 'deployment', 'web', '--replicas=5')
    await shows(page, 'Deployment/web', '5 of 5 ready')
    await stop(talk)
  },
)
