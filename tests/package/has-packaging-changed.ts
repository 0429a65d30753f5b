import { execFileSync } from 'node:child_process'
import { projectRoot } from '#base/paths'

/** What a package manager reads or runs to build the package from a git URL. */
const PACKAGING_FILES = [
  '.npmrc',
  'bin/ensure-installed.js',
  'bin/load.js',
  'bin/prepare.js',
  'package-lock.json',
  'package.json',
  'scripts/build-package.ts',
  'scripts/bundle-config.ts',
  'scripts/link-workspaces.js',
]

function runGit(...args: string[]): string {
  return execFileSync('git', args, { cwd: projectRoot, encoding: 'utf8' }).trim()
}

/** Compares HEAD, which a git URL installs, with the commit that set the current version. */
export function hasPackagingChanged(): boolean {
  const versionCommit = runGit('log', '-1', '--format=%H', '-G^  "version":', '--', 'package.json')
  return runGit('diff', '--name-only', versionCommit, 'HEAD', '--', ...PACKAGING_FILES) !== ''
}
