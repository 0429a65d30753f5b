// A package's `imports` can't point outside its folder, so in a clone `#compiler` resolves through the link that npm
// makes for each workspace. pnpm makes none, a `git pull` can add a workspace, and node_modules can be another clone's.
import { existsSync, lstatSync, mkdirSync, readdirSync, readFileSync, realpathSync, rmSync, symlinkSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import process from 'node:process'

function leadsTo(link, folder) {
  return existsSync(link) && realpathSync(link) === realpathSync(folder)
}

function createLink(link, folder) {
  mkdirSync(dirname(link), { recursive: true })
  rmSync(link, { force: true })
  try {
    // A junction needs an absolute target.
    symlinkSync(process.platform === 'win32' ? folder : relative(dirname(link), folder), link, 'junction')
  } catch (error) {
    // Another process was faster.
    if (error.code !== 'EEXIST') throw error
  }
}

/** Adds the links that a clone lacks to packages/node_modules, which its packages search first. */
export function linkWorkspaces(root) {
  const ownLinks = join(root, 'packages/node_modules')
  for (const entry of readdirSync(join(root, 'packages'))) {
    const folder = join(root, 'packages', entry)
    const manifest = join(folder, 'package.json')
    if (!existsSync(manifest)) continue

    const { name } = JSON.parse(readFileSync(manifest, 'utf8'))
    const ownLink = join(ownLinks, name)
    const link = existsSync(ownLink) ? ownLink : join(root, 'node_modules', name)
    if (leadsTo(link, folder)) continue

    // A ZIP replaces links with copies. They may have been edited since, so the user deletes them.
    if (lstatSync(ownLink, { throwIfNoEntry: false })?.isDirectory()) {
      console.error(`error: ${ownLinks}: this folder has copies instead of links. Delete it, and run the command again`)
      process.exit(1)
    }
    createLink(ownLink, folder)
  }
}
