// @module-tag full
import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { expect, it } from 'vitest'
import { ensureChromium } from '../../src/browser/chromium.ts'
import { createProject, PODIUM_CLI, readProject } from '../run-podium.ts'

const ARTICLE = `---
lang: en
---
# Caching

## Read path

\`\`\`mermaid
flowchart LR
  Browser --> Origin
\`\`\`

## Broken

\`\`\`mermaid
flowchart LR
  read -->
\`\`\`
`

it.skipIf(process.platform !== 'linux')(
  'starts a browser only for a diagram whose cache entry is missing, damaged or outdated (needs Linux)',
  { timeout: 600_000 },
  async () => {
    const folder = createProject({ 'talk.md': ARTICLE })
    const [browser, log, entries] = ['browser', 'launched', 'cache/diagrams'].map(name => join(folder, name)) as [
      string,
      string,
      string,
    ]
    const script = `#!/bin/sh\ntouch "${log}"\nexec "${await ensureChromium()}" "$@"\n`
    writeFileSync(browser, script, { mode: 0o755 })
    const env = { ...process.env, PODIUM_CHROMIUM: browser, PODIUM_CACHE: join(folder, 'cache'), XDG_DATA_HOME: folder }

    function compile() {
      for (const path of [log, join(folder, 'out')]) rmSync(path, { recursive: true, force: true })
      const args = [PODIUM_CLI, 'deck', 'talk.md', '-o', 'out']
      const { stderr } = spawnSync(process.execPath, args, { cwd: folder, env, encoding: 'utf8' })
      const warnings = stderr.match(/^talk\.md.*/gm)
      return { files: readProject(join(folder, 'out')), warnings, usedBrowser: existsSync(log) }
    }

    const first = compile()
    expect(Object.values(first.files).join()).toContain('>Origin<')
    expect(first).toMatchObject({ usedBrowser: true, warnings: [expect.stringContaining('Mermaid syntax error')] })
    expect(compile()).toEqual({ ...first, usedBrowser: false })

    for (const file of readdirSync(entries).map(name => join(entries, name))) {
      expect(statSync(file).mode & 0o077).toBe(0)
      const text = readFileSync(file, 'utf8')
      writeFileSync(file, text.includes('>Origin<') ? text.replace('>Origin<', '>Damage<') : text.slice(0, 20))
    }
    expect(compile()).toEqual(first)

    // A font is installed, and then the browser is updated.
    mkdirSync(join(folder, 'fonts'))
    expect(compile()).toEqual(first)
    writeFileSync(browser, script)
    expect(compile()).toEqual(first)
  },
)
