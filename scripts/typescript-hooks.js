import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { transformSync } from 'amaro'

/** Strips a module's types, unless another loader handles it: https://nodejs.org/api/module.html#loadurl-context-nextload */
export async function load(url, context, nextLoad) {
  try {
    return await nextLoad(url, context)
  } catch (error) {
    if (error.code !== 'ERR_UNKNOWN_FILE_EXTENSION' || !fileURLToPath(url).endsWith('.ts')) throw error
    const { code } = transformSync(readFileSync(fileURLToPath(url), 'utf8'), { mode: 'strip-only' })
    return { format: 'module', shortCircuit: true, source: code }
  }
}
