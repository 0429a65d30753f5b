import { createHash, randomUUID } from 'node:crypto'
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

const require = createRequire(import.meta.url)
const { version } = require(join(require.resolve('amaro'), '../../package.json'))

/** The key is the content, so an entry is never stale. */
function getCacheFile(source) {
  const hash = createHash('sha256').update(`${version}\n${source}`).digest('hex')
  return fileURLToPath(new URL(`../node_modules/.cache/podium/typescript/${hash}`, import.meta.url))
}

function writeCacheFile(file, code) {
  // Another process may be reading the same entry.
  const draft = `${file}.${randomUUID()}.tmp`
  try {
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(draft, code, { mode: 0o600 })
    renameSync(draft, file)
  } catch {
    // A read-only clone or a full disk works without the cache.
  }
}

/** Cached, because each process would otherwise compile the stripper's WebAssembly and parse hundreds of files. */
function stripTypes(source) {
  const file = getCacheFile(source)
  try {
    return readFileSync(file, 'utf8')
  } catch {
    const { code } = require('amaro').transformSync(source, { mode: 'strip-only' })
    writeCacheFile(file, code)
    return code
  }
}

/** Strips a module's types, unless another loader handles it: https://nodejs.org/api/module.html#loadurl-context-nextload */
export async function load(url, context, nextLoad) {
  try {
    return await nextLoad(url, context)
  } catch (error) {
    if (error.code !== 'ERR_UNKNOWN_FILE_EXTENSION' || !fileURLToPath(url).endsWith('.ts')) throw error
    return { format: 'module', shortCircuit: true, source: stripTypes(readFileSync(fileURLToPath(url), 'utf8')) }
  }
}
