import { spawnSync } from 'node:child_process'
import { globSync, readFileSync } from 'node:fs'
import process from 'node:process'
import { expect, it } from 'vitest'
import { projectRoot, resolveProjectPath } from '#base/paths'

const read = (file: string) => readFileSync(resolveProjectPath(file), 'utf8')
const required = Number(read('.node-version'))

function runAsVersion(version: string, args: string[]) {
  const preload = `data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '${version}' })`
  return spawnSync(process.execPath, ['--import', preload, ...args], { cwd: projectRoot, encoding: 'utf8' })
}

it.each([
  'bin/podium.js --version',
  'bin/prepare.js',
  'bin/index.js',
  'bin/cluster.js',
  'bin/scene.js',
  'scripts/ensure-dev-tools.js',
  'scripts/typescript.js',
])('%s tells a user of an older Node what to install, in one line', command => {
  const { status, stdout, stderr } = runAsVersion(`${required - 1}.9.0`, command.split(' '))
  expect(stderr).toMatch(
    new RegExp(`^error: .* this is Node ${required - 1}\\.9\\.0\\. Install Node ${required} .*\n$`),
  )
  expect({ status, stdout }).toEqual({ status: 1, stdout: '' })
})

it.each([required, required + 1, 100])('runs on Node %i', major => {
  expect(runAsVersion(`${major}.0.0`, ['bin/podium.js', '--version'])).toMatchObject({ status: 0, stderr: '' })
})

it.each(globSync('{.,packages/*}/package.json', { cwd: projectRoot }))('%s requires that version', file => {
  expect(JSON.parse(read(file)).engines.node).toBe(`>=${required}`)
})

it("deploys a new project's site with that version", () => {
  expect(read('packages/cli/src/init/template/pages.yml')).toContain(`node-version: ${required}\n`)
})
