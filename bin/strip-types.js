import { createHash } from 'node:crypto'
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import module from 'node:module'
import { join, sep } from 'node:path'
import process from 'node:process'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { threadId } from 'node:worker_threads'

/** Mutes the ExperimentalWarning that `stripTypeScriptTypes` emits synchronously, and no other warning. */
function stripTypes(source) {
  const { emitWarning } = process
  process.emitWarning = (warning, type, ...rest) => {
    if (type !== 'ExperimentalWarning') emitWarning.call(process, warning, type, ...rest)
  }
  try {
    return module.stripTypeScriptTypes(source)
  } finally {
    process.emitWarning = emitWarning
  }
}

const RE_RELATIVE_SOURCE = /^\.\.?\/.*\.ts$/

const hash = text => createHash('sha256').update(text).digest('hex').slice(0, 32)

function readEntry(file) {
  try {
    return readFileSync(file, 'utf8')
  } catch {
    return ''
  }
}

/**
 * Reads a TypeScript file without its types. The result is cached, because loading and running the type stripper takes
 * a third of a command's startup.
 * @param {string} path
 * @param {string} cache a folder, which gets one entry per file
 */
function readStripped(path, cache) {
  const source = readFileSync(path, 'utf8')
  const entry = join(cache, hash(path))
  // The stamp comes last, so a truncated entry doesn't match.
  const stamp = hash(process.version + source)
  const cached = readEntry(entry)
  if (cached.endsWith(stamp)) return cached.slice(0, -stamp.length)
  const code = stripTypes(source)
  const draft = `${entry}.${process.pid}.${threadId}`
  try {
    mkdirSync(cache, { recursive: true })
    writeFileSync(draft, code + stamp)
    renameSync(draft, entry)
  } catch {
    // The cache is read-only or full.
  }
  return code
}

/**
 * Node doesn't strip types under node_modules, so a load hook does. It is limited to Podium's own folders, because
 * `podium-slides/cluster` runs in other programs, which may have a TypeScript loader of their own.
 * @param {string[]} folders absolute paths, starting with the package's
 * @param {string} cache the folder for stripped files
 */
export function registerTypeStripping(folders, cache) {
  const ownUrls = ['src', 'packages'].map(name => pathToFileURL(join(folders[0], name, sep)).href)
  module.registerHooks({
    // Node would stat and resolve the real path of each of these thousands of imports. Podium's sources have no links.
    resolve(specifier, context, nextResolve) {
      const { parentURL = '' } = context
      if (!RE_RELATIVE_SOURCE.test(specifier) || !ownUrls.some(url => parentURL.startsWith(url)))
        return nextResolve(specifier, context)
      return { url: new URL(specifier, parentURL).href, format: 'module', shortCircuit: true }
    },
    load(url, context, nextLoad) {
      const path = url.startsWith('file:') ? fileURLToPath(url) : ''
      if (!path.endsWith('.ts') || !folders.some(folder => path.startsWith(join(folder, sep))))
        return nextLoad(url, context)
      return { format: 'module', shortCircuit: true, source: readStripped(path, cache) }
    },
  })
}
