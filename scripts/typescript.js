// Node runs TypeScript from 22.18 on. For older versions, this registers the type stripper that Node itself uses.
import { register } from 'node:module'
import process from 'node:process'
import '../bin/node-20.js'

if (!process.features.typescript) {
  register('./typescript-hooks.js', import.meta.url)
  // Child processes need it too.
  const option = `--import=${import.meta.url}`
  const options = process.env.NODE_OPTIONS ?? ''
  if (!options.includes(option)) process.env.NODE_OPTIONS = `${options} ${option}`.trim()
}
