// @module-tag full
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { expect, it, onTestFinished } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { createProject, PODIUM_CLI, runPodium } from '../../packages/cli/test/run-podium.ts'
import { getPodiumArguments, QUICK_STARTS, RE_BROWSER_COMMAND, readShellLines } from '../repo/read-docs.ts'
import { launchBrowser } from './browser.ts'
import { PAGE_LOAD_TIMEOUT, startTalk } from './talk-server.ts'

it(
  'presents, exports, builds and previews the sample article with the commands of the quick starts',
  { timeout: 900_000 },
  async () => {
    const folder = createProject({
      'talk.md': readFileSync(resolveProjectPath('packages/cli/src/init/template/talk.md'), 'utf8'),
    })
    const lines = QUICK_STARTS.flatMap(page => readShellLines(page))
    const commands = new Set(lines.flatMap(line => getPodiumArguments(line) ?? []))
    const browser = await launchBrowser()
    onTestFinished(() => browser.close())
    const covers: (string | null)[] = []
    for (const command of [...commands].filter(
      command => RE_BROWSER_COMMAND.test(command) || command.startsWith('outline'),
    )) {
      if (/^(?:export|build|outline)/.test(command)) {
        expect(runPodium(command, folder), command).toMatchObject({ status: 0 })
        continue
      }
      const args = [...command.split(' '), ...(command.startsWith('present') ? ['--no-open'] : [])]
      const options = { cwd: folder, urlPattern: /(http:\/\/(?:localhost|127\.0\.0\.1):\d+\/)\s/ }
      const server = await startTalk(process.execPath, [PODIUM_CLI, ...args], {}, options)
      const page = await browser.newPage()
      try {
        page.setDefaultTimeout(PAGE_LOAD_TIMEOUT)
        await page.goto(server.url)
        covers.push(await page.locator('#slide-content h1').first().textContent())
      } finally {
        await page.close()
        await server.end()
      }
    }
    const title = expect.stringMatching(/How\sa\scache\sworks/)
    expect(covers).toEqual([title, title, title])
    expect(['talk.pdf', 'talk-site/index.html'].filter(file => !existsSync(join(folder, file)))).toEqual([])
  },
)
