import type { EditorDiagnostic, RenderedDiagram, WorkerRequest, WorkerResponse } from './types.ts'
/** Runs the compiler in a worker, so that a long article never blocks typing. */
import { loadBibtexParser } from '#compiler'
import { ArticleError } from '#compiler/utils'
import { SizeLimitError, unpack } from '#formats/documents'
import { htmlToMarkdown } from '#formats/html'
import { buildEditorDeck } from './build-deck.ts'
import { cropImage } from './crop-image.ts'
import { InputFiles } from './input-files.ts'

let files = new InputFiles()
const diagrams = new Map<string, RenderedDiagram[]>()

async function handleRequest(request: WorkerRequest): Promise<unknown> {
  switch (request.kind) {
    case 'files':
      files = new InputFiles(request.files)
      return true
    case 'diagram':
      diagrams.set(request.source, request.drawn)
      return true
    case 'unpack':
      return unpack(request.file, { cropImage }).catch(error => {
        if (error instanceof SizeLimitError) return { exceededLimit: error.limit }
        throw error
      })
    case 'markdown':
      return htmlToMarkdown(request.html)
    case 'deck':
      await loadBibtexParser(request.source)
      return files.compileWithCrops(() => buildEditorDeck(request, files, diagrams))
  }
}

function toDiagnostic(error: Error): EditorDiagnostic {
  if (error instanceof ArticleError) return { message: error.message, line: error.line, code: error.code }
  // The page only receives the message, so log the stack and the cause here.
  console.error(error)
  return { message: error.message }
}

globalThis.onmessage = async ({ data }: MessageEvent<WorkerRequest>) => {
  const { id } = data
  const response: WorkerResponse = await handleRequest(data).then(
    result => ({ id, result }),
    (error: Error) => ({ id, error: toDiagnostic(error) }),
  )
  globalThis.postMessage(response)
}
