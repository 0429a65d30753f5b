import { existsSync } from 'node:fs'
import { join } from 'node:path'

export type PackageManager = 'npm' | 'pnpm' | 'yarn' | 'bun'

const LOCKFILES: Record<string, PackageManager> = {
  'package-lock.json': 'npm',
  'npm-shrinkwrap.json': 'npm',
  'pnpm-lock.yaml': 'pnpm',
  'yarn.lock': 'yarn',
  'bun.lock': 'bun',
  'bun.lockb': 'bun',
}

/** Returns the package manager whose lockfile is in a folder. */
export function detectPackageManager(folder: string): PackageManager | undefined {
  return Object.entries(LOCKFILES).find(([file]) => existsSync(join(folder, file)))?.[1]
}
