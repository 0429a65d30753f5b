import type { SerializedError } from '../log/format-error.ts'
import type { PresentedDeck } from './compile-presented.ts'
import type { ArticleOptions } from './types.ts'
import { Worker } from 'node:worker_threads'
import { resolveProjectPath } from '#base/paths'
import { deserializeError } from '../log/format-error.ts'

/** An article, or the project's deck that has this `output`. */
export type CompileJob = ({ article: string } | { output: string }) & { options: ArticleOptions }

export type CompileResponse = { deck: PresentedDeck } | { error: SerializedError }

/**
 * A long-lived compiler: the second deck takes a tenth of the time of the first. It runs in a worker thread, which can
 * be restarted and exits with the command.
 */
export interface WarmCompiler {
  /** Writes a deck. Only one job may run at a time. Errors keep their kind, stack and cause. */
  compile: (job: CompileJob) => Promise<PresentedDeck>
  /** Makes the next job reload all code, scenes and captions. */
  restart: () => void
}

/** A worker and the callbacks of its pending job. */
interface WorkerHandle {
  worker: Worker
  resolve: (result: CompileResponse) => void
  reject: (error: Error) => void
}

function startWorker(): WorkerHandle {
  const thread: WorkerHandle = {
    worker: new Worker(resolveProjectPath('bin/compiler.js')),
    resolve: () => {},
    reject: () => {},
  }
  thread.worker
    .on('message', result => thread.resolve(result))
    .on('error', error => thread.reject(error as Error))
    .on('exit', () => thread.reject(new Error('The compiler worker exited')))
  return thread
}

export function createWarmCompiler(): WarmCompiler {
  let thread: WorkerHandle | undefined
  const restart = () => {
    void thread?.worker.terminate()
    thread = undefined
  }
  return {
    restart,
    async compile(job) {
      const { worker } = (thread ??= startWorker())
      // Only a busy worker keeps the process alive.
      worker.ref()
      const result = await new Promise<CompileResponse>((resolve, reject) => {
        Object.assign(thread!, { resolve, reject })
        worker.postMessage(job)
      }).catch(error => {
        restart()
        throw error
      })
      worker.unref()
      if ('error' in result) throw deserializeError(result.error)
      return result.deck
    },
  }
}
