import { readdirSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'

interface Manifest {
  name: string
  files?: string[]
  imports?: Record<string, unknown>
  dependencies?: Record<string, string>
  devDependencies?: Record<string, string>
}

function readManifest(folder: string): Manifest {
  return JSON.parse(readFileSync(resolveProjectPath(`${folder}/package.json`), 'utf8'))
}

const workspaces = readdirSync(resolveProjectPath('packages')).filter(name => !/^(?:\.|node_modules$)/.test(name))

const workspaceNames = workspaces.map(name => readManifest(`packages/${name}`).name)

function omitWorkspaces(dependencies: Record<string, string> = {}) {
  return Object.fromEntries(Object.entries(dependencies).filter(([name]) => !workspaceNames.includes(name)))
}

// The package ships the workspaces as plain files, so an installation reads only the root's package.json.
it.each(workspaces)('the root repeats the dependencies of packages/%s, at the same versions', name => {
  const root = readManifest('.')
  const { dependencies, devDependencies } = readManifest(`packages/${name}`)

  expect(root.dependencies).toMatchObject(omitWorkspaces(dependencies))
  expect({ ...root.dependencies, ...root.devDependencies }).toMatchObject(omitWorkspaces(devDependencies))
})

it.each(workspaces)('the root resolves the aliases of packages/%s to the same files', name => {
  const resolveFrom = (folder: string, alias: string) =>
    createRequire(resolveProjectPath(`${folder}/package.json`)).resolve(alias)
  const { imports = {} } = readManifest(`packages/${name}`)

  for (const pattern of Object.keys(imports)) {
    const folder = /^\.\/(.+)\/\*\.ts$/.exec(String(readManifest('.').imports![pattern]))?.[1]
    const entry = folder && readdirSync(resolveProjectPath(folder)).find(file => file.endsWith('.ts'))
    const alias = entry ? pattern.replace('*', entry.slice(0, -3)) : pattern
    expect(resolveFrom(`packages/${name}`, alias)).toBe(resolveFrom('.', alias))
  }
  // A package.json with aliases would hide the root's, and the workspace links that it needs aren't packed.
  expect(readManifest('.').files!.includes(`packages/${name}/package.json`)).toBe(
    ['cluster', 'compiler', 'unfold'].includes(name),
  )
})
