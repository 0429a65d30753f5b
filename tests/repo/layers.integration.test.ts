import { readdirSync, readFileSync } from 'node:fs'
import { ESLint } from 'eslint'
import { describe, expect, it } from 'vitest'
import { canLint } from '../../scripts/can-lint.ts'
import { COMPILER_STAGES, LAYERS } from '../../scripts/import-layers.ts'
import { resolveProjectPath } from '#base/paths'

// These files don't exist, so they have no types.
const eslint = new ESLint({
  overrideConfig: {
    languageOptions: { parserOptions: { projectService: false } },
    rules: { 'ts/no-floating-promises': 'off', 'ts/no-misused-promises': 'off' },
  },
})

async function getViolatedRules(file: string, code: string): Promise<string[]> {
  const [result] = await eslint.lintText(code, { filePath: file })
  return (result?.messages ?? []).map(message => message.ruleId ?? message.message)
}

describe.runIf(canLint)('import layers (needs Node 22.18)', () => {
  it.each([
    ['packages/cluster/src/etcd/x.ts', '../apiserver/x.ts'],
    ['packages/cluster/src/apiserver/x.ts', '../scheduler/x.ts'],
    ['packages/cluster/src/scheduler/x.ts', '../etcd/x.ts'],
    ['packages/cluster/src/message-trace.ts', './etcd/x.ts'],
    ['src/components/x.ts', '#compiler'],
  ])('%s may not import %s', async (file, target) => {
    expect(await getViolatedRules(file, `export { x } from '${target}'\n`)).toContain('no-restricted-imports')
  })

  it.each([
    ['src/kubernetes/scenes/x.ts', '../../../talk/scenes/x.ts'],
    ['src/cli/x.ts', '../../talk/scenes/x.ts'],
    ['src/cli/x.ts', '../kubernetes/index.ts'],
    ['src/cli/x.ts', '#scene'],
    ['src/kubernetes/view/x.ts', '../compat/draw/panels.ts'],
    ['talk/scenes/x.ts', '../../packages/kubernetes/src/compat/traffic.ts'],
    ['src/x.ts', './kubernetes/index.ts'],
    ['setup/x.ts', '../src/kubernetes/index.ts'],
    ['src/kubernetes/live/ui/x.ts', '../../../../components/Scene.vue'],
    ['src/components/x.ts', '../diagrams/x.ts'],
    ['src/slidev/x.ts', '../editor/x.ts'],
    ['packages/unfold/src/x.ts', '../../../src/locales/x.ts'],
    ['packages/compiler/src/x.ts', '#cluster/simulation'],
    ['packages/compiler/src/model/x.ts', '../text/x.ts'],
    ['packages/compiler/src/parse/privacy/x.ts', '../../layout/fit/x.ts'],
    ['packages/compiler/src/layout/x.ts', '../compat/x.ts'],
    ['packages/compiler/src/output/x.ts', '../compile.ts'],
    ['packages/compiler/src/text/x.ts', '#compiler/measure'],
    ['packages/compiler/test/x.ts', '../../../tests/seed.ts'],
    ['src/cli/x.ts', '../../packages/compiler/src/compile.ts'],
    ['tests/x.ts', '../packages/cluster/src/message-trace.ts'],
  ])('%s may not import %s in any form', async (file, target) => {
    for (const code of [`export * from '${target}'`, `import '${target}'`, `void import('${target}')`])
      expect(await getViolatedRules(file, `${code}\n`)).toContain('podium/layers')
  })

  it.each([
    ['packages/cluster/src/apiserver/x.ts', '../etcd/x.ts'],
    ['packages/cluster/src/scheduler/x.ts', '../apiserver/x.ts'],
    ['packages/cluster/src/cluster.ts', './etcd/x.ts'],
    ['packages/compiler/src/layout/fit/x.ts', '../../text/x.ts'],
    ['packages/compiler/src/outline/x.ts', '../output/x.ts'],
    ['talk/scenes/x.ts', '#cluster/simulation'],
    ['src/kubernetes/x.ts', '../components/x.ts'],
  ])('%s may import %s', async (file, target) => {
    expect(await getViolatedRules(file, `export { x } from '${target}'\n`)).toEqual([])
  })

  it.each(['packages/cluster/src/x.ts', 'talk/scenes/x.ts'])(
    '%s may not use the real clock, Math.random or timers',
    async file => {
      const rules = await getViolatedRules(
        file,
        'export const x = [Date.now(), Math.random(), setTimeout(() => {}, 1)]\n',
      )
      expect(rules).toContain('no-restricted-properties')
      expect(rules).toContain('no-restricted-globals')
    },
  )
})

it('docs/architecture.md lists every layer, in the order that the linter enforces', () => {
  const named = [
    ...readFileSync(resolveProjectPath('docs/architecture.md'), 'utf8').matchAll(/^\| (`[^|]+`) \|/gm),
  ].flatMap(([, cell]) => cell!.split(', ').map(name => name.slice(1, -2)))
  expect(named).toEqual(LAYERS)
  const folders = readdirSync(resolveProjectPath('src'), { withFileTypes: true }).filter(entry => entry.isDirectory())
  expect(LAYERS).toEqual(expect.arrayContaining(folders.map(({ name }) => `src/${name}`)))
})

it("the compiler's README has a row for each folder, with the stages in the order that the linter enforces", () => {
  const readme = readFileSync(resolveProjectPath('packages/compiler/README.md'), 'utf8')
  const named = [...readme.matchAll(/^\| `([a-z-]+)\/` \|/gm)].map(([, folder]) => folder)
  expect(named.slice(0, COMPILER_STAGES.length)).toEqual(COMPILER_STAGES)

  const entries = readdirSync(resolveProjectPath('packages/compiler/src'), { withFileTypes: true })
  expect(named.toSorted()).toEqual(entries.flatMap(entry => (entry.isDirectory() ? entry.name : [])).toSorted())
})
