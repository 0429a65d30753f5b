import type { ImportTarget } from '#formats/documents'
import { hash } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { MAX_IMAGE_BYTES } from '../deck/image-lookup.ts'

/** The pages of each kind of omission, by its description. */
export type Omissions = Map<string, Set<number>>

export interface DraftTarget extends ImportTarget {
  omissions: Omissions
}

/**
 * @param draftFolder where images are written until the import has succeeded
 * @param imageFolderName the name of their folder after that. It needs no escaping in a URL
 */
export function createImportTarget(
  draftFolder: string,
  imageFolderName: string,
  reportProgress: ImportTarget['reportProgress'],
): DraftTarget {
  const namesByHash = new Map<string, string>()
  const omissions: Omissions = new Map()

  function saveImage(bytes: Uint8Array, extension: string): string {
    const name = namesByHash.getOrInsertComputed(hash('sha256', bytes), () => {
      // The extension may come from the document.
      const newName = `image-${namesByHash.size + 1}.${extension.toLowerCase().replaceAll(/[^a-z\d]/g, '')}`
      writeFileSync(join(draftFolder, newName), bytes)
      return newName
    })
    if (bytes.length > MAX_IMAGE_BYTES)
      reportOmission(`${name} is too large for a slide. Reduce it to ${MAX_IMAGE_BYTES / 1e6} MB`)

    return `${imageFolderName}/${name}`
  }

  function reportOmission(description: string, page?: number): void {
    const pages = omissions.getOrInsert(description, new Set())
    if (page !== undefined) pages.add(page)
  }

  return { omissions, saveImage, reportOmission, reportProgress }
}
