import type { Rolldown } from 'vite'
import { globSync, readFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { build } from 'vite'
import { isWithin, projectRoot, resolveProjectPath } from '#base/paths'
import { createYamlDataPlugin } from '../packages/kubernetes/src/vite/yaml-data-plugin.ts'
/** The size of the simulator code that the talk's scenes use, with its dependencies. */
import { BUDGETS } from '../tests/budgets.ts'
import { report } from './report.ts'

const scenes = globSync(['talk/scenes/*.ts', 'packages/components/src/{scheduler,watch}/*.ts'], { cwd: projectRoot })
  .map(resolveProjectPath)
  .filter(file => readFileSync(file, 'utf8').includes('export default defineScene'))
const group: Rolldown.CodeSplittingGroup = {
  name: 'simulator',
  // Otherwise the group would absorb what loads on demand: kubectl, and the texts of `kubectl explain`.
  tags: ['$initial'],
  test: (id: string) => isWithin(resolveProjectPath('packages/cluster/src'), id),
}
const { output } = (await build({
  root: projectRoot,
  configFile: false,
  logLevel: 'error',
  plugins: [createYamlDataPlugin()],
  build: {
    write: false,
    rolldownOptions: {
      input: scenes,
      preserveEntrySignatures: 'strict',
      output: { codeSplitting: { groups: [group] } },
    },
  },
})) as Rolldown.RolldownOutput
const { code } = output.filter(file => file.type === 'chunk').find(({ name }) => name === group.name)!
report('Simulator, gzipped', { value: gzipSync(code).length / 1000, unit: ' kB', limit: BUDGETS.gzippedSimulator })
