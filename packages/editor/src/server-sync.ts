/** Syncs with the article that `podium present` serves: saving writes its file, and changes on disk are reloaded. */
import type { SaveFailure } from './server-protocol.ts'
import type { InputFile } from './worker/types.ts'
import { article, isChanged, isOpen, saveTarget } from './article-state.ts'
import { translate } from './i18n.ts'
import { openFiles } from './open-files.ts'
import { editorProtocol } from './server-protocol.ts'

const POLL_MS = 1000
/** Whether `podium present` serves this page with an article. */
export const isServed: boolean = document.documentElement.hasAttribute(editorProtocol.attribute)
/** The ETag of the text that was last read or written. */
let version: string | null = null

async function fetchBytes(name: string): Promise<Uint8Array> {
  const response = await fetch(name)
  return response.ok ? new Uint8Array(await response.arrayBuffer()) : new Uint8Array()
}

async function write(text: string): Promise<void> {
  const response = await fetch(editorProtocol.text, {
    method: 'PUT',
    headers: { 'if-match': version ?? '' },
    body: text,
  }).catch((cause: unknown) => {
    throw new Error(translate('save-failed'), { cause })
  })
  if (response.status === 409)
    throw new Error(translate(`save-failed-${(await response.text()) as SaveFailure}`, { name: article.name }))
  if (!response.ok) throw new Error(translate(response.status === 412 ? 'changed-on-disk' : 'save-failed'))
  version = response.headers.get('etag')
}

/** Whether a new version of the file may replace what is open. Reports a conflict with unsaved edits. */
function canReload(): boolean {
  if (isOpen.value && saveTarget.value?.write !== write) return false
  if (isChanged.value) article.saveError = translate('changed-on-disk')
  return !isChanged.value
}

/** Reloads the article if its version changed, unless there are unsaved edits. */
async function reloadIfChanged(): Promise<void> {
  const known = version
  const response = await fetch(editorProtocol.text)
  const latest = response.headers.get('etag')
  // If the editor saved meanwhile, the response may already be stale.
  if (!response.ok || latest === version || known !== version || !canReload()) return
  const text = new Uint8Array(await response.arrayBuffer())
  const { article: name, names } = (await (await fetch(editorProtocol.files)).json()) as {
    article: string
    names: string[]
  }
  const files = await Promise.all(
    names.map(async (path, i): Promise<InputFile> => ({
      path,
      bytes: await fetchBytes(`${editorProtocol.files}/${i}`),
    })),
  )
  // The user may have typed while the files were loading.
  if (canReload() && (await openFiles([...files, { path: name, bytes: text }], { name, write }))) version = latest
}

/** Opens the served article and polls for changes while the page is open. */
export async function watchServedArticle(): Promise<void> {
  try {
    await reloadIfChanged()
  } catch (error) {
    // `fetch` rejects with a TypeError when the server has stopped. The page stays as it is.
    if (!(error instanceof TypeError)) throw error
  } finally {
    setTimeout(() => void watchServedArticle(), POLL_MS)
  }
}
