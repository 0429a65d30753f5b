// Lets Node run a clone's sources.
import { register } from 'node:module'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { linkWorkspaces } from './link-workspaces.js'
import '../bin/node-20.js'

linkWorkspaces(fileURLToPath(new URL('..', import.meta.url)))

// Node runs TypeScript from 22.18 on. For older versions, this registers the type stripper that Node itself uses.
if (!process.features.typescript) {
  register('./typescript-hooks.js', import.meta.url)
  // Child processes need it too.
  const option = `--import=${import.meta.url}`
  const options = process.env.NODE_OPTIONS ?? ''
  if (!options.includes(option)) process.env.NODE_OPTIONS = `${options} ${option}`.trim()
}
