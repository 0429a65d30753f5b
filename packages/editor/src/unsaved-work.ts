/**
 * Keeps unsaved work in `sessionStorage`, so that it survives a reload or a browser restart. Closing the tab clears it,
 * so nothing stays on a shared computer.
 */
import type { InputFile } from './worker/types.ts'
import { watchDebounced } from '@vueuse/core'
import { strFromU8, strToU8 } from 'fflate'
import { article, isChanged, isOpen, recompile, setArticle, sourceArchive } from './article-state.ts'
import { storeFiles } from './asset-store.ts'
import { callWorker } from './worker/client.ts'

const KEY = 'podium:unsaved'

/** One character per byte. */
type StoredFile = [path: string, bytes: string]

interface UnsavedWork {
  name: string
  text: string
  saved: string
  /** The article's path in its archive, if it came from one. */
  packedAs?: string
  files: StoredFile[]
  unreadFiles?: StoredFile[]
}

const encodeFile = ({ path, bytes }: InputFile): StoredFile => [path, strFromU8(bytes, true)]
const decodeFile = ([path, bytes]: StoredFile): InputFile => ({ path, bytes: strToU8(bytes, true) })

/**
 * The storage quota is a few megabytes. If the files don't fit, stores only the text, which is then saved as Markdown:
 * a ZIP without its files could replace the complete one.
 */
function storeWork(work: UnsavedWork): void {
  const { name, text, saved } = work
  for (const candidate of [work, { name, text, saved, files: [] }]) {
    try {
      return sessionStorage.setItem(KEY, JSON.stringify(candidate))
    } catch (error) {
      // A full or disabled storage throws a DOMException.
      if (!(error instanceof DOMException)) throw error
    }
  }
}

function syncStorage(): void {
  if (!isChanged.value) return sessionStorage.removeItem(KEY)
  const { name, text, saved } = article
  const archive = sourceArchive.value
  const files = archive?.files ?? storeFiles([]).filter(({ path }) => path.split('/').at(-1) !== name)
  const unreadFiles = archive?.unreadFiles.map(encodeFile)
  storeWork({ name, text, saved, packedAs: archive?.path, files: files.map(encodeFile), unreadFiles })
}

function isStorageBlocked(): boolean {
  try {
    sessionStorage.getItem(KEY)
    return false
  } catch {
    return true
  }
}

/** Restores this tab's unsaved work, and stores further changes. */
export function restoreAndTrackUnsavedWork(): void {
  if (isStorageBlocked()) return

  const stored = sessionStorage.getItem(KEY)
  if (stored) {
    const { name, text, saved, packedAs, files, unreadFiles = [] } = JSON.parse(stored) as UnsavedWork
    const others = files.map(decodeFile)
    void callWorker('files', { files: storeFiles([{ path: packedAs ?? name, bytes: strToU8(text) }, ...others]) })
    setArticle({ name, text, saved })
    if (packedAs) sourceArchive.value = { path: packedAs, files: others, unreadFiles: unreadFiles.map(decodeFile) }
    void recompile()
  }
  watchDebounced([() => article.text, isChanged], syncStorage, { debounce: 500, maxWait: 2000 })
  // The last keystrokes before a reload are still waiting for the debounce.
  addEventListener('pagehide', () => isOpen.value && syncStorage())
}
