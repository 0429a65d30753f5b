import { execFile } from 'node:child_process'
import { join } from 'node:path'
import process from 'node:process'
import { promisify } from 'node:util'
import { UserError } from '#base/errors'
import { parseCommandLine, projectRoot, runAndReport } from '../../packages/cli/src/log/run-command.ts'
import { writeOutputFolder } from '../../packages/cli/src/safe-write/folder.ts'
import { listSceneNames } from '../../packages/kubernetes/src/scene-files/find-scene-files.ts'
import { packScenes } from './pack-scenes.ts'
import { writeAddon } from './write-addon.ts'
import { writeScreenshots } from './write-screenshots.ts'
import { writeUnfoldAddon } from './write-unfold-addon.ts'

const usage = `Usage: npm run addon [scenes|unfold]
Build and pack the Slidev addons:
  scenes   dist/addon/: Podium's scenes for any Slidev deck
  unfold   dist/unfold/: reveals Mermaid diagrams click by click`

const BUILDERS: Record<string, () => Promise<void>> = {
  scenes: async () => {
    const scenes = await packScenes(listSceneNames())
    await pack('addon', async folder => {
      await writeAddon(folder, scenes)
      await writeScreenshots(join(folder, 'pictures'), scenes)
    })
  },
  unfold: () => pack('unfold', writeUnfoldAddon),
}

async function pack(name: string, write: (folder: string) => Promise<void>): Promise<void> {
  const folder = join(projectRoot, 'dist', name)
  await writeOutputFolder({ path: folder }, write)
  const { stdout } = await promisify(execFile)('npm', ['pack', '--json', '--pack-destination', '..'], {
    cwd: folder,
    shell: process.platform === 'win32',
  })
  const [{ filename, size, unpackedSize }] = JSON.parse(stdout)
  const formatSize = (bytes: number) => `${(bytes / 1000).toFixed(bytes < 100_000 ? 1 : 0)} kB`
  console.log(`dist/${filename}  ${formatSize(size)}, unpacked ${formatSize(unpackedSize)}`)
}

await runAndReport(async () => {
  const { positionals } = parseCommandLine(usage, {})
  const unknown = positionals.find(name => !Object.hasOwn(BUILDERS, name))
  if (unknown !== undefined) throw new UserError(`unknown addon "${unknown}". Use scenes or unfold`)
  for (const [name, build] of Object.entries(BUILDERS)) {
    if (positionals.length === 0 || positionals.includes(name)) await build()
  }
})
