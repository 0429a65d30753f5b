import type { RendererVariant } from './build-renderer.ts'
import { execFile } from 'node:child_process'
import process from 'node:process'
import { promisify } from 'node:util'
import { UserError } from '#base/errors'
import { resolveProjectPath } from '#base/paths'
import { isPackage } from '../../../../../../bin/load.js'
import { findProjectConfig } from '../../../deck/project-config.ts'
import { getCachedBuild } from '../../../vite/cached-build.ts'

const pendingFolders = new Map<RendererVariant, Promise<string>>()

/** Uses a process of its own, so that the build runs on another core while this one compiles the deck. */
async function runBuild(folder: string, variant: RendererVariant, signal?: AbortSignal): Promise<void> {
  const args = [resolveProjectPath('bin/renderer.js'), folder, variant]
  const build = promisify(execFile)(process.execPath, args, { signal })
  // After a signal, the build must end before its temporary folder is removed, or it would create the folder again.
  const stop = () => build.child.kill('SIGKILL')
  process.prependOnceListener('exit', stop)
  await build
    .catch((error: Error & { stderr?: string }) => {
      const reason = error.stderr?.trim().replace(/^error: /, '') || error.message.split('\n')[0]
      throw new UserError(`the renderer can't be built: ${reason}`)
    })
    .finally(() => process.off('exit', stop))
}

/**
 * Returns the folder of the built print page. A package ships the full variant. In a clone, concurrent exports share
 * one build.
 * @param variant which components it has
 * @param signal cancels a build that this call starts
 */
export function getRendererFolder(variant: RendererVariant, signal?: AbortSignal): Promise<string> {
  if (isPackage) return Promise.resolve(resolveProjectPath('dist/renderer'))
  const pending =
    pendingFolders.get(variant) ??
    getCachedBuild({ name: `renderer-${variant}`, build: folder => runBuild(folder, variant, signal) }).finally(() =>
      pendingFolders.delete(variant),
    )
  pendingFolders.set(variant, pending)
  return pending
}

/** Guesses before the deck is compiled: the talk has scenes, and most articles have none. */
export function guessRendererVariant(article: string | undefined): RendererVariant {
  return article === undefined && !findProjectConfig() ? 'full' : 'core'
}

/** Runs work while a renderer is built, if it isn't cached. An export that needs it reports the build's errors. */
export async function withRendererPreload<T>(variant: RendererVariant, work: () => Promise<T>): Promise<T> {
  const controller = new AbortController()
  const build = getRendererFolder(variant, controller.signal).catch(() => {})
  try {
    return await work()
  } finally {
    controller.abort()
    await build
  }
}
