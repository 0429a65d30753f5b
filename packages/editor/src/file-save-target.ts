import type { SaveTarget } from './article-state.ts'
import { translate } from './i18n.ts'

interface Writable {
  write: (text: string) => Promise<void>
  close: () => Promise<void>
  abort: () => Promise<void>
}

/** A handle of the File System Access API. Only Chromium can write through it. */
export interface FileHandle {
  kind: 'file' | 'directory'
  name: string
  getFile: () => Promise<File>
  createWritable?: () => Promise<Writable>
}

/**
 * Writes an article back to its file, unless the file has changed since it was opened or last saved.
 * Contents are compared, because sync tools touch or preserve modification times.
 */
export function createFileSaveTarget(handle: FileHandle, opened: Uint8Array): SaveTarget | undefined {
  const createWritable = handle.createWritable?.bind(handle)
  if (!createWritable) return undefined
  let known = opened

  async function isUnchanged(): Promise<boolean> {
    const current = new Uint8Array(await (await handle.getFile()).arrayBuffer())
    return current.length === known.length && current.every((byte, index) => byte === known[index])
  }

  const writeIfUnchanged = async (text: string): Promise<boolean> => {
    if (!(await isUnchanged())) return false
    const stream = await createWritable()
    await stream.write(text)
    // The permission prompt may have been open for a long time. The file is only replaced on `close`.
    const canReplace = await isUnchanged()
    await (canReplace ? stream.close() : stream.abort())
    return canReplace
  }

  return {
    name: handle.name,
    async write(text) {
      const isWritten = await writeIfUnchanged(text).catch((cause: unknown) => {
        throw new Error(translate('write-failed', { name: handle.name }), { cause })
      })
      if (!isWritten) throw new Error(translate('changed-on-disk'))
      known = new TextEncoder().encode(text)
    },
  }
}
