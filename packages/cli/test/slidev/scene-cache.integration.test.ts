import { mkdtemp, realpath, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { evaluateModule } from '../../src/slidev/evaluate-module.ts'

let folder: string
beforeAll(async () => {
  // On macOS, the temporary folder is behind a symbolic link.
  folder = await realpath(await mkdtemp(join(tmpdir(), 'played-')))
})
afterAll(() => rm(folder, { recursive: true }))

it('reuses a result across builds until a dependency changes', async () => {
  const file = join(folder, 'scene.ts')
  const code = `import said from ${JSON.stringify(file)}
export default { said, played: Math.random() }`
  const play = () => evaluateModule<{ said: string; played: number }>(code)
  await writeFile(file, 'export default "one"')
  const first = await play()
  expect(first.value.said).toBe('one')
  expect(first.dependencies).toContain(file)
  expect(await play()).toMatchObject({ value: first.value })
  await writeFile(file, 'export default "two')
  await expect(play()).rejects.toThrow()
  await writeFile(file, 'export default "two"')
  expect((await play()).value.said).toBe('two')
})

it('reruns a function only for a different argument', async () => {
  const code = `// ${folder}\nexport default input => [input, Math.random()]`
  const play = async (input: string) => (await evaluateModule<[string, number]>(code, input)).value
  const first = await play('one')
  expect(await play('one')).toEqual(first)
  expect([first[0], (await play('two'))[0]]).toEqual(['one', 'two'])
})

it('uses the new version of a file that is saved during the run', async () => {
  const file = join(folder, 'saved.ts')
  await writeFile(file, 'export default "old"')
  // The pause outlasts a tick of the file system's clock.
  const code = `import { writeFileSync } from 'node:fs'
import version from ${JSON.stringify(file)}
await new Promise(resolve => setTimeout(resolve, 50))
if (version === 'old') writeFileSync(${JSON.stringify(file)}, 'export default "new"')
export default version`

  expect((await evaluateModule(code)).value).toBe('new')
})
