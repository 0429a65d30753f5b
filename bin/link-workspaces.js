// A package's `imports` can't point outside its folder, so in a clone `#compiler` resolves through the link that npm
// makes for each workspace. pnpm makes none, and a `git pull` can add a workspace.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import process from 'node:process'

/** Links each of a clone's workspaces into a node_modules folder that doesn't have it yet. */
export function linkWorkspaces(root, nodeModules = join(root, 'node_modules')) {
  for (const name of readdirSync(join(root, 'packages'))) {
    const folder = join(root, 'packages', name)
    const manifest = join(folder, 'package.json')
    if (!existsSync(manifest)) continue

    const link = join(nodeModules, JSON.parse(readFileSync(manifest, 'utf8')).name)
    if (existsSync(link)) continue

    mkdirSync(nodeModules, { recursive: true })
    // A junction has an absolute target, so moving the clone breaks it.
    rmSync(link, { force: true })
    symlinkSync(process.platform === 'win32' ? folder : relative(dirname(link), folder), link, 'junction')
  }
}
