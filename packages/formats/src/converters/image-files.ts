import type { ImportedFile } from './types.ts'

export interface ImageFiles {
  files: ImportedFile[]
  /** Stores an image next to the document, and returns its relative URL. */
  add: (bytes: Uint8Array, extension: string) => string
}

export const getStem = (path: string): string => path.replace(/\.\w+$/, '')

/** Names a document's images after it: lesson-1.png, lesson-2.jpeg. */
export function createImageFiles(documentPath: string): ImageFiles {
  const files: ImportedFile[] = []
  return {
    files,
    add(bytes, extension) {
      const path = `${getStem(documentPath)}-${files.length + 1}.${extension}`
      files.push({ path, bytes })
      const name = encodeURIComponent(path.slice(path.lastIndexOf('/') + 1))
      return name.replaceAll('(', '%28').replaceAll(')', '%29')
    },
  }
}
