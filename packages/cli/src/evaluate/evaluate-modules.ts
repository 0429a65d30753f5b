import { existsSync } from 'node:fs'
import { normalize } from 'node:path'
import pLimit from 'p-limit'
import { hashContent, hashFiles, pruneCache, readCache, touchCache, writeCache } from '#base/cache'
import { resolveProjectPath } from '#base/paths'
import { listCatalogFiles } from '#client/catalogs'
import { isPackage } from '../../../../bin/load.js'
import { getInstallationHash } from '../installation-hash.ts'
import { yieldToProgress } from '../log/progress.ts'
import { importWithNode } from './import-with-node.ts'
import { importWithVite } from './import-with-vite.ts'
import { isSavedSince, SCENE_INPUTS } from './source-files.ts'

/** Inputs of every scene that aren't imports: the package versions, and the captions, which are read as files. */
const IMPLICIT_DEPENDENCIES = [resolveProjectPath('package.json'), ...listCatalogFiles(), ...SCENE_INPUTS].filter(
  existsSync,
)

const MAX_ATTEMPTS = 3

export interface Evaluated<T> {
  value: T
  /** Native paths of the files that the value was computed from. */
  dependencies: string[]
}

interface Evaluation<Modules extends unknown[], T> {
  /** Absolute paths of the modules to import. */
  entries: string[]
  /** JSON that names the cache entry, together with `entries`. */
  key?: unknown
  /** Any other JSON that `run` reads. Changing it replaces the cache entry. */
  input?: unknown
  /** Gets the modules, and returns JSON. */
  run: (...modules: Modules) => T | Promise<T>
}

const runInTurn = pLimit(1)

async function runOnce<Modules extends unknown[], T>({ entries, run }: Evaluation<Modules, T>): Promise<Evaluated<T>> {
  await yieldToProgress()
  const { modules, listFiles } = (await importWithNode(entries)) ?? (await importWithVite(entries))

  // The round trip makes a fresh result equal to a cached one.
  const value: T = JSON.parse(JSON.stringify(await run(...(modules as Modules))))
  return { value, dependencies: [...listFiles(), ...IMPLICIT_DEPENDENCIES].map(file => normalize(file)) }
}

/** Computes a value from modules. It is cached on disk, for all processes, until one of their source files changes. */
export async function evaluateModules<Modules extends unknown[], T>(
  evaluation: Evaluation<Modules, T>,
): Promise<Evaluated<T>> {
  const { entries, key, input } = evaluation
  const name = `played/${hashContent(JSON.stringify({ entries, key }))}.json`
  const inputHash = hashContent(JSON.stringify({ input })) + (isPackage ? getInstallationHash() : '')
  const getState = ({ dependencies }: Evaluated<T>) => hashFiles(dependencies) + inputHash

  function readResult(): Evaluated<T> | undefined {
    const cached = readCache(name, getState)
    if (cached) touchCache(name)
    return cached
  }

  async function computeResult(attempt = 1): Promise<Evaluated<T>> {
    const start = Date.now()
    const result = await runOnce(evaluation)
    const state = getState(result)

    // The state describes the saved file, but the result may come from its old version.
    if (result.dependencies.some(file => isSavedSince(file, start)))
      return attempt < MAX_ATTEMPTS ? computeResult(attempt + 1) : result

    writeCache(name, state, result)
    pruneCache('played')
    return result
  }

  // An earlier job in the queue may compute the same result.
  return readResult() ?? runInTurn(() => readResult() ?? computeResult())
}
