import type { Page } from './load-page.ts'
import { realpathSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { decodePath, isLocalPath, isRemoteUrl, normalizeRemoteUrl } from '#compiler/utils'

const RE_PUBLIC_PROTOCOL = /^(?:https?|mailto):/

/** Returns an absolute URL without credentials, or undefined if the reference isn't to something public. */
export function toPublicUrl(reference: string, { baseUrl, file }: Page): string | undefined {
  if (file && isLocalPath(reference)) return undefined

  const { href = '' } = URL.parse(normalizeRemoteUrl(reference.trim()), baseUrl) ?? {}
  return RE_PUBLIC_PROTOCOL.test(href) ? normalizeRemoteUrl(href) : undefined
}

function listAncestors(path: string): string[] {
  const parent = dirname(path)
  return parent === path ? [] : [parent, ...listAncestors(parent)]
}

function isFile(path: string): boolean {
  try {
    return statSync(path).isFile()
  } catch {
    // The path is missing, unreadable or malformed.
    return false
  }
}

/** Returns the real path of the file that another one refers to. A site's root can be any folder above that one. */
export function findLocalFile(reference: string, referrer: string): string | undefined {
  if (isRemoteUrl(reference) || URL.canParse(reference)) return undefined

  const path = decodePath(reference.trim().split(/[?#]/, 1)[0]!).replaceAll('\\', '/')
  const folders = path.startsWith('/') ? listAncestors(referrer) : [dirname(referrer)]
  const file = folders.map(folder => join(folder, path)).find(isFile)
  return file && realpathSync(file)
}
