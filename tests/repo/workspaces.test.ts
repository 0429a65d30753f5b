import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'

interface Manifest {
  dependencies?: Record<string, string>
  devDependencies?: Record<string, string>
}

function readManifest(folder: string): Manifest {
  return JSON.parse(readFileSync(resolveProjectPath(`${folder}/package.json`), 'utf8'))
}

const workspaces = readdirSync(resolveProjectPath('packages')).filter(name => !name.startsWith('.'))

// The package ships the workspaces as plain files, so an installation reads only the root's package.json.
it.each(workspaces)('the root repeats the dependencies of packages/%s, at the same versions', name => {
  const root = readManifest('.')
  const { dependencies = {}, devDependencies = {} } = readManifest(`packages/${name}`)

  expect(root.dependencies).toMatchObject(dependencies)
  expect({ ...root.dependencies, ...root.devDependencies }).toMatchObject(devDependencies)
})
