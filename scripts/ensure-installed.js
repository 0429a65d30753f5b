// Installs the dependencies if they are missing or outdated, so `npm start` and `npm test` work in a fresh clone.
// They run it themselves, because `ignore-scripts` skips `prestart` and `pretest`.
// Plain JavaScript without imports from node_modules, because nothing may be installed yet.
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { fileURLToPath } from 'node:url'

const root = fileURLToPath(new URL('..', import.meta.url))

function readManifest(...folder) {
  const file = join(root, ...folder, 'package.json')
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined
}

const { dependencies, devDependencies } = readManifest()
// All versions in package.json are exact.
const isInstalled = Object.entries({ ...dependencies, ...devDependencies }).every(
  ([name, version]) => readManifest('node_modules', name)?.version === version,
)

if (!isInstalled) {
  console.log('Installing dependencies…')
  const command = existsSync(join(root, 'node_modules')) ? 'install' : 'ci'
  // The npm command that runs this script passes its own flags on, through the environment.
  const flags = ['--include=dev', '--global=false', '--install-links=false', '--dry-run=false', '--ignore-scripts']
  const { status } = spawnSync('npm', [command, ...flags], {
    cwd: root,
    stdio: 'inherit',
    shell: process.platform === 'win32',
  })
  process.exit(status ?? 1)
}
