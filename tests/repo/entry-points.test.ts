import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { listTransitiveImports } from '../../packages/cli/src/evaluate/list-imports.ts'

function listImports(name: string): string[] {
  return listTransitiveImports([resolveProjectPath(`packages/${name}.ts`)], { skipDynamic: true })
}

// Browsers load these unbundled in `podium present`, so one heavy re-export would slow down every slide.
it.each([
  ['base/html', 2],
  ['base/lines', 2],
  ['compiler/config', 3],
  ['compiler/typography', 5],
  ['compiler/branding', 3],
  ['compiler/exercises', 4],
  ['compiler/script-line', 3],
  ['compiler/sum', 2],
  ['compiler/utils', 16],
  ['cluster/objects', 4],
  ['cluster/quantity', 3],
  ['scenes/actors', 3],
])('#%s loads at most %i modules', (entry, limit) => {
  expect(listTransitiveImports([resolveProjectPath(`packages/${entry}.ts`)]).length).toBeLessThanOrEqual(limit)
})

// The first slide waits for these modules, and the compiler would add 700 more. It runs in a worker.
it.each([
  'cli/src/commands/present',
  'cli/src/project-compiler',
  'cli/src/slidev/setup/preparser',
  'cli/src/slidev/setup/vite-plugins',
  'compiler/inputs',
  'kubernetes/src/vite/slidev-hooks',
])('%s loads without the Markdown parser', { tags: 'slow' }, entry => {
  const parser = resolveProjectPath('packages/compiler/src/parse/markdown/parse.ts')

  expect(listImports(entry)).not.toContain(parser)
  expect(listImports('compiler/source')).toContain(parser)
})

// Slides and reading views load these before anyone opens a cluster.
it.each([
  'components/controls',
  'components/tags',
  'kubernetes/drawing',
  'live/sessions',
  'scenes/animation',
  'scenes/slide',
])('#%s loads without the simulator', entry => {
  const simulator = resolveProjectPath('packages/cluster/src/cluster.ts')

  expect(listImports(entry)).not.toContain(simulator)
  expect(listImports('scenes/script')).toContain(simulator)
})

it.each(['cluster', 'compiler', 'unfold'])('no two exported types in packages/%s share a name', name => {
  const folder = resolveProjectPath(`packages/${name}/src`)
  // public.d.ts repeats some names on purpose: it is the narrower view that users get.
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(file => /(?<!\.d)\.ts$/.test(file))
  const types = files.flatMap(file =>
    [...readFileSync(join(folder, file), 'utf8').matchAll(/^export (?:interface|type|class) (\w+)/gm)].map(match => ({
      type: match[1]!,
      file,
    })),
  )
  expect(types.length).toBeGreaterThan(5)
  const duplicates = [...Map.groupBy(types, ({ type }) => type)].filter(([, found]) => found.length > 1)
  expect(duplicates.map(([type, found]) => `${type}: ${found.map(({ file }) => file).join(', ')}`)).toEqual([])
})
