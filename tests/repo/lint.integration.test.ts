// Plants mistakes in a temporary project that has Podium's lint config, and lints them all at once.
import { spawnSync } from 'node:child_process'
import {
  globSync,
  mkdirSync,
  mkdtempDisposableSync,
  readdirSync,
  readFileSync,
  realpathSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, normalize } from 'node:path'
import process from 'node:process'
import { pathToFileURL } from 'node:url'
import { beforeAll, describe, expect, it } from 'vitest'
import { projectRoot, resolveProjectPath } from '#base/paths'
import { PACKAGES } from '../../scripts/import-rules.ts'

interface Problem {
  file: string
  line: number
  rule: string
}

interface OxlintReport {
  diagnostics: { filename: string; code?: string; message: string; labels: { span: { line: number } }[] }[]
}

const OXLINT = resolveProjectPath('node_modules/oxlint/bin/oxlint')
const RE_VUE_PROBLEM = /^(.+\.vue):(\d+): (\S+): /gm

const files = new Map([
  ['package.json', readFileSync(resolveProjectPath('package.json'), 'utf8')],
  ['tsconfig.json', JSON.stringify({ extends: resolveProjectPath('tsconfig.json'), include: ['**/*.ts'] })],
  [
    'oxlint.config.ts',
    `import config from '${pathToFileURL(resolveProjectPath('oxlint.config.ts')).href}'
    export default { ...config, settings: { projectRoot: import.meta.dirname } }`,
  ],
  ['packages/base/save.ts', 'export async function save(): Promise<void> {}'],
  ['packages/client/src/load.ts', 'export async function load(): Promise<void> {}'],
  ['packages/cluster/src/cycle.ts', "import './cycle-start.ts'"],
])
let problems: Problem[] = []
let vueStatus: number | null = null

/**
 * Plants a file, and declares a test that it breaks exactly these rules.
 * @param pattern a path, in which a `*` becomes a unique name
 * @param expected each rule with its line, such as `1: podium(imports)`
 */
function testFile(pattern: string, code: string, expected: string[]): void {
  const path = pattern.replace('*', `planted-${files.size}`)
  files.set(path, code)

  it(`${expected.length > 0 ? 'rejects' : 'accepts'} ${code.split('\n')[0]} in ${pattern}`, () => {
    const found = problems.filter(({ file }) => file === normalize(path))
    expect(found.map(({ line, rule }) => `${line}: ${rule}`).sort()).toEqual(expected.toSorted())
  })
}

/** Line numbers stay as they are in `script`. */
function toComponent(script: string): string {
  return `<script setup lang="ts">${script}\n</script>\n<template><p /></template>`
}

function runNode(cwd: string, ...args: string[]) {
  return spawnSync(process.execPath, args, { cwd, encoding: 'utf8' })
}

beforeAll(() => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'podium-planted-'))
  const root = realpathSync(folder.path)
  for (const [path, code] of files) {
    mkdirSync(dirname(join(root, path)), { recursive: true })
    writeFileSync(join(root, path), `${code}\n`)
  }
  symlinkSync(resolveProjectPath('node_modules'), join(root, 'node_modules'), 'junction')

  const { stdout } = runNode(root, OXLINT, '--format=json', '--ignore-pattern=node_modules')
  const { diagnostics } = JSON.parse(stdout) as OxlintReport
  const { stderr, status } = runNode(root, resolveProjectPath('scripts/lint-vue.ts'))

  vueStatus = status
  problems = [
    ...diagnostics.map(({ filename, code, message, labels }) => ({
      file: normalize(filename),
      line: labels[0]?.span.line ?? 0,
      rule: code ?? message,
    })),
    ...[...stderr.matchAll(RE_VUE_PROBLEM)].map(([, file, line, rule]) => ({
      file: file!,
      line: Number(line),
      rule: rule!,
    })),
  ]
}, 120_000)

describe('import layers', () => {
  const forbidden: [string, string][] = [
    ['packages/scenes/src/frames/*.ts', '../../../../talk/scenes/x.ts'],
    ['packages/live/src/ui/*.ts', '../../../../components/Scene.vue'],
    ['packages/kubernetes/src/*.ts', '../../cli/src/present.ts'],
    ['packages/kubernetes/src/*.ts', '#cli/src/present'],
    ['packages/cli/src/*.ts', '#kubernetes/scenes'],
    ['packages/cli/src/*.ts', '#scene'],
    ['packages/components/src/*.ts', '#extension/content'],
    ['packages/live/src/*.ts', '#components/draw'],
    ['packages/live/src/*.ts', '#snippets'],
    ['packages/scenes/src/*.ts', '#live/sessions'],
    ['setup/*.ts', '#scenes/size'],
    ['packages/cli/src/*.ts', '../../formats/test/pptx/read-pptx.ts'],
    ['packages/client/src/*.ts', '#editor'],
    ['packages/cli/src/*.ts', 'podium-client/themes.ts'],
    ['packages/compiler/src/*.ts', '#extension'],
    ['talk/scenes/*.ts', '#extension/content'],
    ['packages/diagrams/src/*.ts', '#client/messages'],
    ['packages/formats/test/*.ts', '../../cli/test/run-podium.ts'],
    ['talk/scenes/*.ts', '#cluster/simulation'],
    ['talk/scenes/*.ts', '../../packages/scenes/src/frames/input.ts'],
    ['setup/*.ts', '../packages/kubernetes/src/index.ts'],
    ['packages/unfold/src/*.ts', '#base/paths'],
    ['packages/compiler/src/*.ts', '#cluster/simulation'],
    ['packages/compiler/src/model/*.ts', '../text/x.ts'],
    ['packages/compiler/src/parse/privacy/*.ts', '../../layout/fit/x.ts'],
    ['packages/compiler/src/layout/*.ts', '../outline/x.ts'],
    ['packages/compiler/src/output/*.ts', '../compile.ts'],
    ['packages/compiler/src/text/*.ts', '#compiler/measure'],
    ['packages/compiler/test/*.ts', '../../../tests/seed.ts'],
    ['packages/cli/src/*.ts', '../../compiler/src/compile.ts'],
    ['tests/*.ts', '../packages/cluster/src/message-trace.ts'],
  ]
  const inEveryForm = ['1: podium(imports)', '2: podium(imports)', '3: podium(imports)', '4: podium(imports)']
  for (const [file, target] of forbidden) {
    const code = `import '${target}'\nexport * from '${target}'\nexport { x } from '${target}'\nvoid import('${target}')`
    testFile(file, code, inEveryForm)
  }
  testFile('packages/client/src/*.vue', toComponent("import '#editor'"), ['1: podium(imports)'])

  const allowed: [string, string][] = [
    ['packages/cluster/src/apiserver/*.ts', '../etcd/x.ts'],
    ['packages/cluster/src/scheduler/*.ts', '../apiserver/x.ts'],
    ['packages/cluster/src/cluster.ts', './etcd/x.ts'],
    ['packages/compiler/src/layout/fit/*.ts', '../../text/x.ts'],
    ['packages/compiler/src/outline/*.ts', '../output/x.ts'],
    ['talk/scenes/*.ts', '#kubernetes/scenes'],
    ['packages/kubernetes/src/*.ts', '#client/slide'],
    ['packages/client/src/*.ts', '#extension/client'],
  ]
  for (const [file, target] of allowed) testFile(file, `export { x } from '${target}'`, [])

  it('has a rule for every package', () => {
    const folders = readdirSync(resolveProjectPath('packages')).filter(name => !/^(?:\.|node_modules$)/.test(name))
    expect(folders).toEqual(PACKAGES.toSorted())
  })
})

describe('restricted imports', () => {
  const forbidden: [string, string][] = [
    ['packages/cluster/src/etcd/*.ts', '../apiserver/x.ts'],
    ['packages/cluster/src/apiserver/*.ts', '../scheduler/x.ts'],
    ['packages/cluster/src/scheduler/*.ts', '../etcd/x.ts'],
    ['packages/cluster/src/message-trace.ts', './etcd/x.ts'],
    ['packages/client/src/slide/*.ts', '#compiler'],
    ['packages/cluster/src/informer/*.ts', '../etcd/x.ts'],
  ]
  const expected = ['1: eslint(no-restricted-imports)']
  for (const [file, target] of forbidden) testFile(file, `export { x } from '${target}'`, expected)

  testFile('components/*.vue', toComponent("import '#compiler'"), expected)
  testFile('packages/client/src/slidev/layouts/*.vue', toComponent("import '../../slidev/x.ts'"), expected)
  testFile('packages/cluster/src/cycle-start.ts', "import './cycle.ts'", ['1: import(no-cycle)'])
})

describe('the talk’s names', () => {
  const code = "export const x = 'FourWords'"
  for (const folder of ['cli/src/migrations', 'client', 'compiler/src/parse'])
    testFile(`packages/${folder}/*.ts`, code, ['1: podium(no-talk-names)'])
  for (const folder of ['cli/test', 'kubernetes/src']) testFile(`packages/${folder}/*.ts`, code, [])

  const component = `<script setup lang="ts">const x = 'FourWords'</script>
    <template><FourWords :x /></template>
    <style>.traffic-paths { color: red }</style>`
  testFile(
    'packages/client/src/*.vue',
    component,
    [1, 2, 3].map(line => `${line}: podium(no-talk-names)`),
  )
  testFile('packages/kubernetes/src/*.vue', component, [])
})

describe('determinism', () => {
  const code = 'Date.now()\nMath.random()\nperformance.now()\nsetTimeout(() => {}, 1)\nwindow.close()'
  const expected = [
    ...[1, 2, 3].map(line => `${line}: eslint(no-restricted-properties)`),
    ...[4, 5].map(line => `${line}: eslint(no-restricted-globals)`),
  ]
  for (const folder of ['packages/cluster/src', 'packages/components/src', 'packages/scenes/src/frames', 'talk/scenes'])
    testFile(`${folder}/*.ts`, code, expected)
  testFile('packages/components/src/watch/*.vue', toComponent(code), expected)
  testFile('packages/components/src/controls/*.ts', code, [])
})

describe('syntax that browsers lack', () => {
  const lines = [
    '{ using file = null; console.log(file) }',
    "RegExp.escape('.')",
    'new Map().getOrInsert(1, 2)',
    'console.log(Symbol.dispose)',
    'console.log(new DisposableStack())',
  ]
  const code = lines.join('\n')
  const expected = lines.map((_, index) => `${index + 1}: podium(no-node-only-syntax)`)

  testFile('packages/compiler/src/*.ts', code, expected)
  testFile('packages/client/src/*.vue', toComponent(code), expected)
  testFile('packages/cli/src/*.ts', code, [])
})

describe('promises', () => {
  const code = `import { save } from '#base/save'
    import { load } from './load.ts'
    save()
    load()
    if (load()) void save()
    ;[1].forEach(async () => await save())`
  const expected = [
    ...[3, 4].map(line => `${line}: typescript(no-floating-promises)`),
    ...[5, 6].map(line => `${line}: typescript(no-misused-promises)`),
  ]
  testFile('packages/client/src/*.ts', code, expected)
  testFile('packages/client/src/*.vue', toComponent(code), expected)

  testFile(
    'components/*.vue',
    `<template><p /></template>
    <script lang="ts">
    async function save() {}
    </script>
    <script setup lang="ts">
    const props = defineProps<{ load: () => Promise<void> }>()
    props.load()
    save()
    </script>`,
    [7, 8].map(line => `${line}: typescript(no-floating-promises)`),
  )

  const property = "import * as fc from 'fast-check'\nfc.assert(fc.asyncProperty(fc.nat(), async n => n >= 0))"
  for (const folder of ['tests/repo', 'packages/compiler/test'])
    testFile(`${folder}/*.test.ts`, property, ['2: typescript(no-floating-promises)'])

  it('lints every file that uses fast-check', () => {
    const linted = new Set(runNode(projectRoot, OXLINT, '--debug=files').stdout.split(/\r?\n/).map(normalize))
    const sources = globSync('{tests,packages/*/test}/**/*.ts', { cwd: projectRoot })
    const users = sources.filter(file => readFileSync(resolveProjectPath(file)).includes("'fast-check'"))

    expect(users.length).toBeGreaterThan(50)
    expect(users.filter(file => !linted.has(file))).toEqual([])
  })
})

describe('templates', () => {
  const cases: [string, string[]][] = [
    ['<div><p v-html="text" /></div>', ['1: podium(no-v-html)']],
    ['<!-- safe-html: escaped -->\n<p v-html="text" />\n<p v-html="text" />', ['3: podium(no-v-html)']],
    ['<!-- safe-html: escaped -->\n<p />', ['1: podium(unused-safe-html)']],
    ['<p v-for="n in 3" />', ['1: podium(require-v-for-key)']],
    ['<p v-for="n in 3" :key="n" />', []],
    ['<p v-for="n in 3" v-bind:key="n" />', []],
    ['<p :innerHTML="text" />', ['1: podium(no-v-html)']],
    ['<p id="a" id="b" />', ['1: vue(syntax)']],
  ]
  for (const [template, expected] of cases) testFile('components/*.vue', `<template>${template}</template>`, expected)

  it('fails the command', () => {
    expect(vueStatus).toBe(1)
  })
})

describe('other mistakes', () => {
  testFile('bin/*.js', 'console.log(misspelled)', ['1: eslint(no-undef)'])
  testFile('packages/compiler/src/*.ts', 'console.log(/^(?:a+)+$/)\nconsole.log(/^ *a? *$/)\nconsole.log(/^a+ *$/)', [
    '1: podium(no-super-linear-backtracking)',
    '2: podium(no-super-linear-backtracking)',
  ])
  for (const source of ['vitest', './fixtures.ts'])
    testFile('tests/e2e/*.test.ts', `import { it } from '${source}'\nit.only('runs', () => {})`, [
      '2: podium(no-focused-tests)',
    ])
})

describe('disable comments', () => {
  const comment = '// oxlint-disable-next-line no-alert'
  testFile('scripts/*.ts', `${comment}\nalert(1)`, [])
  testFile('scripts/*.ts', `${comment}\nconsole.log(1)`, [
    '1: Unused oxlint-disable directive (no problems were reported).',
  ])
})
