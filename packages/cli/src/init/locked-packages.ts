/** The versions that Podium is tested with, in the format of https://docs.npmjs.com/cli/configuring-npm/package-lock-json. */

/** The file in `dist/node` that holds them, because npm never packs a package-lock.json. */
export const LOCKED_PACKAGES_FILE = 'locked-packages.json'

export interface LockedPackage {
  [field: string]: unknown
  version?: string
  resolved?: string
  integrity?: string
  dependencies?: Record<string, string>
  optionalDependencies?: Record<string, string>
  peerDependencies?: Record<string, string>
  peerDependenciesMeta?: Record<string, { optional?: boolean }>
}

/** By location, such as `node_modules/vite`. The root package's is empty. */
export type LockedPackages = Record<string, LockedPackage>

type DependencyType = 'prod' | 'optional' | 'peer'

/** Fields that are true only in Podium's repository, or on the machine that wrote its lockfile. */
const LOCAL_FIELDS = new Set(['resolved', 'devDependencies', 'dev', 'devOptional', 'optional', 'peer'])

function listDependencyNames(locked: LockedPackage, type: DependencyType): string[] {
  if (type === 'prod') return Object.keys(locked.dependencies ?? {})
  if (type === 'optional') return Object.keys(locked.optionalDependencies ?? {})
  // npm installs an optional peer only if something else needs it.
  return Object.keys(locked.peerDependencies ?? {}).filter(name => !locked.peerDependenciesMeta?.[name]?.optional)
}

/** Looks in the nearest node_modules first, as Node does. */
function resolveLocation(packages: LockedPackages, from: string, name: string): string | undefined {
  const location = `${from && `${from}/`}node_modules/${name}`
  if (location in packages) return location
  if (from === '') return undefined
  return resolveLocation(packages, from.slice(0, Math.max(from.lastIndexOf('/node_modules/'), 0)), name)
}

/** Returns the locations that the root package reaches through dependencies of these types. */
function findReachable(packages: LockedPackages, types: DependencyType[]): Set<string> {
  const reached = new Set([''])
  for (const from of reached) {
    for (const name of types.flatMap(type => listDependencyNames(packages[from]!, type))) {
      const location = resolveLocation(packages, from, name)
      if (location) reached.add(location)
    }
  }
  return reached
}

/** Keeps what an installed Podium needs on any platform, with the flags that npm gives it without our dev tools. */
export function selectRuntimePackages(packages: LockedPackages): LockedPackages {
  const needed = findReachable(packages, ['prod', 'optional', 'peer'])
  const required = findReachable(packages, ['prod', 'peer'])
  const notOnlyPeers = findReachable(packages, ['prod', 'optional'])

  const selected: LockedPackages = {}
  for (const location of needed) {
    const fields = Object.entries(packages[location]!).filter(([field]) => !LOCAL_FIELDS.has(field))
    selected[location] = {
      ...Object.fromEntries(fields),
      optional: required.has(location) ? undefined : true,
      peer: notOnlyPeers.has(location) ? undefined : true,
    }
  }
  return selected
}
