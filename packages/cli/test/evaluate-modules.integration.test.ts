import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { evaluateModules } from '../src/evaluate/evaluate-modules.ts'
import { createProject } from './run-podium.ts'

const createModule = () => join(createProject({ 'scene.ts': 'export default "old"' }), 'scene.ts')

function evaluateFile(file: string, input?: string) {
  return evaluateModules({
    entries: [file],
    input,
    run: (module: { default: string }) => ({ version: module.default, input, runId: Math.random() }),
  })
}

/** Saves a file while a module runs, and returns that module's version. */
async function saveDuringRun(running: string, saved: string) {
  const { value } = await evaluateModules({
    entries: [running],
    async run({ default: version }: { default: string }) {
      // The pause outlasts a tick of the file system's clock.
      await setTimeout(50)
      if (version === 'old') await writeFile(saved, 'export default "new"')
      return version
    },
  })
  return value
}

it('reuses a result until a dependency changes', async () => {
  const file = createModule()
  const first = await evaluateFile(file)
  expect(first.value.version).toBe('old')
  expect(first.dependencies).toContain(file)
  expect(await evaluateFile(file)).toEqual(first)

  await writeFile(file, 'export default "new')
  await expect(evaluateFile(file)).rejects.toThrow()
  await writeFile(file, 'export default "new"')
  expect((await evaluateFile(file)).value.version).toBe('new')
})

it('runs again only for a different input, even for concurrent calls', async () => {
  const file = createModule()
  const [first, second] = await Promise.all([evaluateFile(file, 'one'), evaluateFile(file, 'one')])

  expect(second).toEqual(first)
  expect((await evaluateFile(file, 'two')).value.input).toBe('two')
})

it('uses the new version of a file that is saved during its run', async () => {
  const file = createModule()

  expect(await saveDuringRun(file, file)).toBe('new')
})

it('uses the new version of a file that is saved while another one runs', async () => {
  const file = createModule()
  await evaluateFile(file)
  await saveDuringRun(createModule(), file)

  expect((await evaluateFile(file)).value.version).toBe('new')
})
