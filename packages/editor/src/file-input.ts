/** Reads files from drag and drop or from the file picker. */
import type { SaveTarget } from './article-state.ts'
import type { FileHandle } from './file-save-target.ts'
import type { InputFile } from './worker/types.ts'
import { isAcceptedFile, isArticle, isOutline } from '#formats/files'
import { createFileSaveTarget } from './file-save-target.ts'

export interface FileSelection {
  files: InputFile[]
  target?: SaveTarget
}

type Picker = (options: { multiple: boolean }) => Promise<FileHandle[]>
type HandleItem = DataTransferItem & { getAsFileSystemHandle?: () => Promise<FileHandle | null> }

async function readInputFile(path: string, file: File): Promise<InputFile> {
  return { path, bytes: new Uint8Array(await file.arrayBuffer()) }
}

/** Pairs the files with a way to write the article back, where the browser has one. */
function attachSaveTarget(files: InputFile[], handles: (FileHandle | null | undefined)[]): FileSelection {
  const texts = handles.filter(item => item?.kind === 'file' && isArticle(item.name))
  const handle = texts.find(item => item && isOutline(item.name)) ?? texts[0]
  const opened = files.find(({ path }) => path === handle?.name)
  return { files, target: handle && opened ? createFileSaveTarget(handle, opened.bytes) : undefined }
}

const isFolder = (entry: FileSystemEntry): entry is FileSystemDirectoryEntry => entry.isDirectory

async function readEntry(entry: FileSystemEntry, path = ''): Promise<InputFile[]> {
  if (!isFolder(entry)) {
    const file = await new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject))
    return isAcceptedFile(file.name) ? [await readInputFile(path + file.name, file)] : []
  }
  if (/^(?:\.|node_modules$)/.test(entry.name)) return []
  const reader = entry.createReader()
  const readBatch = () => new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject))
  const found: InputFile[] = []
  // `readEntries` returns at most 100 entries per call.
  for (let batch = await readBatch(); batch.length > 0; batch = await readBatch())
    found.push(...(await Promise.all(batch.map(item => readEntry(item, `${path}${entry.name}/`)))).flat())
  return found
}

/** A frame on another site can neither pick a file handle nor write to one. */
function canUseHandles(): boolean {
  return window.top === window
}

/** Reads dropped files, and dropped folders recursively. */
export async function readDroppedFiles(data: DataTransfer): Promise<FileSelection> {
  // Read every item before the first `await`: the browser empties the list afterwards.
  const items = [...data.items].filter(({ kind }) => kind === 'file') as HandleItem[]
  // A handle is optional: without one, saving downloads a copy.
  const handles = canUseHandles() ? items.map(item => item.getAsFileSystemHandle?.().catch(() => undefined)) : []
  // An attachment dragged from an email has a `File` but no file system entry.
  const entries = items.map(item => item.webkitGetAsEntry() ?? item.getAsFile())
  const files = await Promise.all(
    entries.map(async entry => {
      if (!entry) return []
      return entry instanceof File ? [await readInputFile(entry.name, entry)] : readEntry(entry)
    }),
  )
  return attachSaveTarget(files.flat(), await Promise.all(handles))
}

function ignoreCancellation(error: unknown): undefined {
  if (error instanceof DOMException && error.name === 'AbortError') return undefined
  throw error
}

/** Opens the file picker. Returns undefined if the user cancels. */
export async function pickFiles(): Promise<FileSelection | undefined> {
  const { showOpenFilePicker } = window as { showOpenFilePicker?: Picker }
  if (showOpenFilePicker && canUseHandles()) {
    const handles = await showOpenFilePicker({ multiple: true }).catch(ignoreCancellation)
    if (!handles) return undefined
    const files = await Promise.all(handles.map(async handle => readInputFile(handle.name, await handle.getFile())))
    return attachSaveTarget(files, handles)
  }
  const input = Object.assign(document.createElement('input'), { type: 'file', multiple: true })
  return new Promise(resolve => {
    input.onchange = async () =>
      resolve({ files: await Promise.all([...input.files!].map(file => readInputFile(file.name, file))) })
    input.click()
  })
}
