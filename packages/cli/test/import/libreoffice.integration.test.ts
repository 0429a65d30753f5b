import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { createDrawnDeck, drawFlow, groupDeck } from '../../../formats/test/converters/create-figure-slides.ts'
import { convertToPdf, findLibreOffice } from '../../src/import/powerpoint/libreoffice.ts'
import { renderFigures } from '../../src/import/powerpoint/render-figures.ts'
import { PODIUM_CLI } from '../run-podium.ts'

const DECK = createDrawnDeck([{ shapes: [] }, { shapes: drawFlow(50, 300) }])

let folder: string

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'libreoffice-'))
})

afterEach(() => {
  vi.unstubAllEnvs()
  rmSync(folder, { recursive: true })
})

function installStandIn(script: string): string {
  const path = join(folder, 'soffice')
  writeFileSync(path, `#!/bin/sh\n${script}\n`, { mode: 0o755 })
  return path
}

/** Like `soffice`, it leaves the work to a child. */
const installHangingStandIn = () => installStandIn(`sleep 600 &\necho "$! $PWD" > '${folder}/started'\nwait`)

function waitForStart(): Promise<string[]> {
  return vi.waitFor(() => /^(\d+) (.+)\n/.exec(readFileSync(join(folder, 'started'), 'utf8'))!.slice(1), 30_000)
}

async function expectCleanup([pid, workFolder]: string[]): Promise<void> {
  const readState = () => (existsSync(`/proc/${pid}`) ? readFileSync(`/proc/${pid}/stat`, 'utf8').split(' ')[2] : 'Z')
  await expect.poll(readState).toBe('Z')
  expect(existsSync(workFolder!)).toBe(false)
}

describe.runIf(process.platform === 'linux')('running LibreOffice (needs Linux)', () => {
  it.each([
    ['is missing', undefined, /needs LibreOffice/],
    ['fails', 'exit 1', /LibreOffice failed/],
    ['writes a damaged file', 'echo damaged > figures.pdf', /LibreOffice failed/],
  ])('leaves a listed placeholder with the labels if it %s', async (_, script, omission) => {
    if (script) installStandIn(script)
    vi.stubEnv('PATH', folder)
    vi.stubEnv('PODIUM_LIBREOFFICE', undefined)

    const { presentation, figures } = groupDeck(DECK)
    const target = { saveImage: vi.fn(), reportOmission: vi.fn(), reportProgress: vi.fn() }
    const rendered = await renderFigures(presentation, figures, target)

    expect(JSON.stringify(rendered.get(figures[0]!))).toMatch(/Missing diagram from slide 2.*Egg; Tadpole/)
    expect(target.reportOmission.mock.calls).toEqual([[expect.stringMatching(omission), 2]])
  })

  it('refuses a configured path that does not exist', () => {
    vi.stubEnv('PODIUM_LIBREOFFICE', join(folder, 'missing'))
    expect(findLibreOffice).toThrow(/PODIUM_LIBREOFFICE: .*missing doesn't exist/)
  })

  it('ends its children and removes its folder when the time is up', async () => {
    const timeout = new AbortController()
    const conversion = convertToPdf(installHangingStandIn(), DECK, timeout.signal)
    const started = await waitForStart()
    timeout.abort()

    await expect(conversion).rejects.toThrow(/aborted/)
    await expectCleanup(started)
  })

  it('does the same after Ctrl-C', async () => {
    writeFileSync(join(folder, 'frogs.pptx'), DECK)
    const env = { ...process.env, PODIUM_LIBREOFFICE: installHangingStandIn() }
    const child = spawn(process.execPath, [PODIUM_CLI, 'import', 'frogs.pptx'], { cwd: folder, env, stdio: 'ignore' })
    const started = await waitForStart()
    child.kill('SIGINT')

    expect(await once(child, 'exit')).toEqual([130, null])
    await expectCleanup(started)
  })
})
