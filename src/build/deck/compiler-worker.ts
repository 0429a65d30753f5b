import type { CompileJob, CompileResponse } from './warm-compiler.ts'
import { parentPort } from 'node:worker_threads'
import { serializeError } from '../format-error.ts'
import { compileArticle, compileDecks } from './compile.ts'

parentPort!.on('message', async (job: CompileJob) => {
  let result: CompileResponse
  try {
    const [deck] = 'article' in job ? [await compileArticle(job.article, job.options)] : await compileDecks(job)
    result = { deck: deck! }
  } catch (error) {
    result = { error: serializeError(error) }
  }
  parentPort!.postMessage(result)
})
