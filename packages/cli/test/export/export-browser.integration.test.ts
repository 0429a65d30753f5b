import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { join } from 'node:path'
import process from 'node:process'
import { text } from 'node:stream/consumers'
import { describe, expect, it, onTestFinished } from 'vitest'
import { readPdfText } from '../../src/export/pdf/read-pdf.ts'
import { startLocalServer } from '../../src/server/local-server.ts'
import { findChromium } from '../../src/slidev/find-chromium.ts'
import { createProject, PODIUM_CLI, runPodium } from '../run-podium.ts'

const hasFullBrowser = spawnSync('chromium', ['--version']).status === 0

function readIfPresent(path: string): string {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    return ''
  }
}

/** Exports an article that no cache has, with a browser that records its launches. `guard` is a line of shell. */
function startExport({ guard = '', body = '', env = {} } = {}) {
  const folder = createProject()
  const tmp = createProject()
  const browser = join(folder, 'browser.sh')
  const log = join(folder, 'launches')
  writeFileSync(join(folder, 'talk.md'), `# Queues\n\n## Order\n\nThe queue ${Math.random()} keeps its order.\n${body}`)
  writeFileSync(
    browser,
    `#!/bin/sh\n[ "$1" = --version ] || echo $$ >> '${log}'\n${guard}\nexec '${findChromium()}' "$@"`,
  )
  chmodSync(browser, 0o755)

  const child = spawn(process.execPath, [PODIUM_CLI, 'export', 'talk.md'], {
    cwd: folder,
    env: { ...process.env, ...env, TMPDIR: tmp, PODIUM_CHROMIUM: browser },
    stdio: ['ignore', 'ignore', 'pipe'],
  })
  const result = Promise.all([once(child, 'exit'), text(child.stderr)]).then(([[status], stderr]) => ({
    status,
    stderr,
    hasPdf: existsSync(join(folder, 'talk.pdf')),
  }))

  const listLaunches = () => readIfPresent(log).split('\n').filter(Boolean)
  // The headless shell's helpers don't name the profile, but they are in the process group of their launch.
  function isBrowserProcess(pid: string): boolean {
    const [state, , group = ''] = readIfPresent(`/proc/${pid}/stat`).split(') ').at(-1)!.split(' ')
    return (state !== 'Z' && listLaunches().includes(group)) || readIfPresent(`/proc/${pid}/cmdline`).includes(tmp)
  }
  const listProcesses = () => readdirSync('/proc').filter(isBrowserProcess)
  async function expectNoLeftovers(): Promise<void> {
    await expect.poll(listProcesses).toEqual([])
    expect(readdirSync(tmp, { recursive: true }).filter(path => path.includes('profile'))).toEqual([])
    expect(readdirSync(tmp).filter(name => name.includes(`-${child.pid}-`))).toEqual([])
  }
  return { child, result, listLaunches, listProcesses, expectNoLeftovers }
}

describe.runIf(process.platform === 'linux')("an article's export", { timeout: 300_000 }, () => {
  it('draws diagrams and prints in one browser', async () => {
    const run = startExport({ body: `\n\`\`\`mermaid\nflowchart LR\n  a --> b${Date.now()}\n\`\`\`\n` })
    const { stderr, ...result } = await run.result
    expect(stderr).not.toContain('warning')
    expect(result).toEqual({ status: 0, hasPdf: true })
    expect(run.listLaunches()).toHaveLength(1)
    await run.expectNoLeftovers()
  })

  it.runIf(hasFullBrowser)('sends no request from a full browser (needs chromium)', async () => {
    const requests: unknown[] = []
    const proxy = createServer(request => requests.push(request.url) && request.destroy())
    proxy.on('connect', (request, socket) => requests.push(request.url) && socket.destroy())
    const { url, close } = await startLocalServer(proxy, {})
    onTestFinished(close)

    const run = startExport({ guard: `exec chromium --proxy-server=${new URL(url).host} "$@"` })
    expect(await run.result).toMatchObject({ status: 0, hasPdf: true })
    expect(requests).toEqual([])
  })

  it("leaves a diagram's later steps out of a page's text", { tags: 'full' }, async () => {
    const diagram = 'flowchart LR\n  Egg --> Tadpole --> Frog\n  %% clicks'
    const folder = createProject({ 'talk.md': `# Ponds\n\n## Growth\n\n\`\`\`mermaid\n${diagram}\n\`\`\`\n` })
    expect(runPodium('export talk.md --with-clicks', folder).status).toBe(0)

    const pages = await readPdfText(readFileSync(join(folder, 'talk.pdf')))
    expect(pages.filter(page => page.includes('Egg')).map(page => page.includes('Frog'))).toEqual([false, true])
  })

  it('prints no warning without the optional canvas', { tags: 'full' }, async () => {
    const preload = `
      const { dlopen } = process
      process.dlopen = (module, path) => dlopen(module, path.replace('canvas', 'missing'))`
    const env = { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(preload)}` }

    const { stderr, ...result } = await startExport({ env }).result
    expect(stderr).not.toContain('Warning')
    expect(result).toEqual({ status: 0, hasPdf: true })
  })

  it('prints one line if the browser fails to start', async () => {
    const run = startExport({ guard: `[ "$1" = --version ] || { echo 'FATAL: broken' >&2; exit 1; }` })
    const stderr = expect.stringMatching(/^error: .* failed to start: FATAL: broken\. Repair.*\n$/m)
    expect(await run.result).toEqual({ status: 1, hasPdf: false, stderr })
    await run.expectNoLeftovers()
  })

  it('uses the same browser if the deck needs Slidev', { tags: 'full' }, async () => {
    const run = startExport({ env: { PODIUM_RENDERER: 'slidev' } })
    expect(await run.result).toMatchObject({ status: 0, hasPdf: true })
    expect(run.listLaunches()).toHaveLength(1)
    await run.expectNoLeftovers()
  })

  it.each([
    ['SIGINT', 130],
    ['SIGTERM', 143],
  ] as const)('leaves nothing after %s', async (signal, status) => {
    const run = startExport()
    await expect.poll(() => run.listProcesses().length).toBeGreaterThan(2)
    run.child.kill(signal)
    expect(await run.result).toMatchObject({ status, hasPdf: false })
    await run.expectNoLeftovers()
  })

  it('leaves no browser if it is killed', async () => {
    const run = startExport()
    await expect.poll(() => run.listProcesses().length).toBeGreaterThan(2)
    run.child.kill('SIGKILL')
    await expect.poll(run.listProcesses).toEqual([])
  })
})
