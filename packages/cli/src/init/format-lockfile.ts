import type { LockedPackage, LockedPackages } from './locked-packages.ts'
import type { PodiumSource } from './podium-dependency.ts'

export interface ProjectManifest {
  [field: string]: unknown
  name: string
  engines: Record<string, string>
  devDependencies: Record<string, string>
}

const FIRST_FIELDS = ['name', 'version', 'resolved', 'integrity', 'dependencies']

const compareText = (a: string, b: string): number => a.localeCompare(b, 'en')

/** Sorts as npm does, so that `npm install` changes nothing: objects last, then known fields first, then by name. */
function sortFields(locked: LockedPackage): LockedPackage {
  const isObject = (field: string) => typeof locked[field] === 'object' && !Array.isArray(locked[field])
  const getRank = (field: string) => (FIRST_FIELDS.includes(field) ? FIRST_FIELDS.indexOf(field) : FIRST_FIELDS.length)
  const fields = Object.keys(locked).sort(
    (a, b) => Number(isObject(a)) - Number(isObject(b)) || getRank(a) - getRank(b) || compareText(a, b),
  )
  return Object.fromEntries(fields.map(field => [field, locked[field]]))
}

/**
 * Returns the package-lock.json of a project whose only dependency is Podium.
 * Without a source, it leaves out Podium's own entry, which `npm install` adds.
 */
export function formatLockfile(project: ProjectManifest, runtime: LockedPackages, source?: PodiumSource): string {
  const { '': root, ...installed } = runtime
  const { name: podiumName, ...podium } = root!
  if (source) installed[`node_modules/${podiumName}`] = { ...podium, ...source }

  const { name, devDependencies, engines } = project
  const packages: LockedPackages = { '': { name, devDependencies, engines } }
  for (const location of Object.keys(installed).sort(compareText))
    packages[location] = sortFields({ ...installed[location], dev: true })

  return `${JSON.stringify({ name, lockfileVersion: 3, requires: true, packages }, undefined, 2)}\n`
}
