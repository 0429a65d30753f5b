import type { PresentedDeck } from './compile-presented.ts'
import type { CompileJob, CompileResponse } from './warm-compiler.ts'
import { basename, dirname } from 'node:path'
import { parentPort } from 'node:worker_threads'
import { UserError } from '#base/errors'
import { serializeError } from '../log/format-error.ts'
import { compilePresented } from './compile-presented.ts'
import { getDeckOutputPath, loadProject, resolveArticle, selectDecks } from './project-config.ts'

async function runJob(job: CompileJob): Promise<PresentedDeck> {
  if ('article' in job) return compilePresented(await resolveArticle(job.article), job.options)
  const source = selectDecks(await loadProject()).find(({ config }) => config.output === job.output)
  if (!source) throw new UserError(`deck.config.ts: no deck has the output "${job.output}" any more. Restart Podium`)

  const output = getDeckOutputPath(source.config, job.options)
  return compilePresented(source, { ...job.options, outDir: dirname(output), name: basename(output) })
}

const respond = (response: CompileResponse): void => parentPort!.postMessage(response)

parentPort!.on('message', (job: CompileJob) => {
  runJob(job).then(
    deck => respond({ deck }),
    error => respond({ error: serializeError(error) }),
  )
})
