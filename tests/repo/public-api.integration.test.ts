import type * as PublicApi from '../../bin/index.js'
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync, readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { expect, expectTypeOf, it } from 'vitest'
import { projectRoot, resolveProjectPath } from '#base/paths'
import { ArticleError, compile, SELECTABLE_LAYOUTS } from '#compiler'
import * as sceneApi from '#scene'
import { createProject } from '../../packages/cli/test/run-podium.ts'

/** Runs the TypeScript compiler without a tsconfig.json, and expects it to report nothing. */
function expectToCompile(project: string, args: string): void {
  const tsc = resolveProjectPath('node_modules/@typescript/native/bin/tsc')
  const options = { cwd: project, encoding: 'utf8' } as const
  const { status, stdout, stderr } = spawnSync(process.execPath, [tsc, '--ignoreConfig', ...args.split(' ')], options)
  expect({ status, output: stdout + stderr }).toEqual({ status: 0, output: '' })
}

it('exports compile and defineDecks to plain Node', () => {
  const program = `
    import { compile, defineDecks } from 'podium-slides'
    const { title, text } = compile('# Ponds\\n\\n## Frogs\\n\\nFrogs lay eggs.', { file: 'ponds.md', language: 'en' })
    console.log(JSON.stringify([title, text.includes('Frogs lay eggs.'), defineDecks({ decks: [] })]))`
  const output = execFileSync(process.execPath, ['--input-type=module', '-e', program], {
    cwd: projectRoot,
    encoding: 'utf8',
  })
  expect(JSON.parse(output)).toEqual(['Ponds', true, { decks: [] }])
})

/** Each of these is a promise to every later release. */
it('exports exactly the scene API from #scene and podium-slides/scene', () => {
  const names = 'defineScene getShortName listObjects observeCluster sendRequest startExampleCluster withVerb'
  expect(Object.keys(sceneApi).sort().join(' ')).toBe(names)
  const program = `console.log(Object.keys(await import('podium-slides/scene')).join(' '))`
  const options = { cwd: projectRoot, encoding: 'utf8' } as const
  expect(execFileSync(process.execPath, ['--input-type=module', '-e', program], options)).toBe(`${names}\n`)
})

it("has types for the guide's scene that need no other file", () => {
  const guide = readFileSync(resolveProjectPath('docs/contributing/writing-a-scene.md'), 'utf8')
  const project = createProject({ 'scene.mts': /^```ts\n([\s\S]*?)^```/m.exec(guide)![1]! })
  mkdirSync(join(project, 'node_modules'))
  symlinkSync(projectRoot, join(project, 'node_modules/podium-slides'), 'junction')
  expectToCompile(project, '--noEmit --strict --module nodenext --lib es2022 scene.mts')
})

// The type checker enforces these.
expectTypeOf(compile).toExtend<typeof PublicApi.compile>()
expectTypeOf(ArticleError).toExtend<typeof PublicApi.ArticleError>()

it('ships current deck config types (update them with `npx vitest run public-api --update`)', async () => {
  const source = readFileSync(resolveProjectPath('packages/compiler/src/model/deck-config.ts'), 'utf8')
  const project = createProject({ 'config.ts': source })
  expectToCompile(
    project,
    '--declaration --emitDeclarationOnly --isolatedDeclarations --noCheck --newLine lf config.ts',
  )

  // Users' compilers can't follow imports of .ts files, so the imported types are inlined.
  const declarations = readFileSync(join(project, 'config.d.ts'), 'utf8')
    .replace(/^import type \{ Exercise \}.*/m, 'type Exercise = any;')
    .replace(/^import type \{ SelectableLayout \}.*\n/m, '')
    .replace('SelectableLayout', SELECTABLE_LAYOUTS.map(name => `'${name}'`).join(' | '))
  expect(declarations).not.toMatch(/^import /m)
  await expect(`// Generated from packages/compiler/src/model/deck-config.ts.\n${declarations}`).toMatchFileSnapshot(
    '../../bin/config.d.ts',
  )
})
