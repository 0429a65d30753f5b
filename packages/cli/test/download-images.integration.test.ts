import { execFile } from 'node:child_process'
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'
import { serveImages } from './remote-images/image-server.ts'
import { createProject, PODIUM_CLI, readProject } from './run-podium.ts'

/** Asynchronous, because this process has to answer the requests. */
async function runCommand(command: string, cwd: string): Promise<void> {
  await promisify(execFile)(process.execPath, [PODIUM_CLI, ...command.split(' ')], { cwd })
}

function createLesson(origin: string): string {
  return `---\nlang: en\n---\n\n# Ponds\n\n## Frogs\n\n![A frog](${origin}/frog)\n`
}

it.each(['deck', 'export'])('%s --download-images makes the article pass --check', async command => {
  const { origin, listPaths } = await serveImages()
  const folder = createProject({ 'a.md': createLesson(origin) })
  await expect(runCommand('deck a.md --check --download-images', folder)).rejects.toThrow('writes nothing')
  expect(listPaths()).toEqual([])

  await runCommand(`${command} --download-images a.md --strict`, folder)
  await runCommand('deck a.md --check', folder)
  expect(listPaths()).toEqual(['/frog'])
})

it('builds a cached lesson again when its copy is deleted', { tags: 'full' }, async () => {
  const { origin } = await serveImages()
  const folder = createProject({
    'lessons/index.md': '---\nlessons: [frogs.md]\n---\n',
    'lessons/frogs.md': createLesson(origin),
  })
  const isInSite = (text: string) =>
    Object.values(readProject(join(folder, 'lessons-site'))).some(content => content.includes(text))

  await runCommand('build lessons --download-images --strict', folder)
  expect([isInSite('>/frog<'), isInSite(origin)]).toEqual([true, false])

  rmSync(join(folder, 'lessons/downloaded-images'), { recursive: true })
  await runCommand('build lessons', folder)
  expect([isInSite('>/frog<'), isInSite(origin)]).toEqual([false, true])
})
