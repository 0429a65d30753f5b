/** An export records the checksum of its content, so that a later export can tell whether anyone has edited it. */
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { strFromU8, strToU8, unzipSync } from 'fflate'

/** The files of a package, by path. */
export type PackageParts = Record<string, Uint8Array>

const PROPERTIES_PATH = 'docProps/core.xml'
const RE_IDENTIFIER = /<dc:identifier>podium:(\w+)<\/dc:identifier>/
const MAX_UNPACKED_BYTES = 1_000_000_000

function computeChecksum(parts: PackageParts): string {
  const hash = sha256.create()
  for (const [path, bytes] of Object.entries(parts).sort(([a], [b]) => (a < b ? -1 : 1)))
    hash.update(strToU8(`${path}\0${bytes.length}\0`)).update(bytes)
  return bytesToHex(hash.digest())
}

function readProperties(parts: PackageParts): string {
  return strFromU8(parts[PROPERTIES_PATH] ?? new Uint8Array())
}

export function addChecksum(parts: PackageParts): PackageParts {
  const identifier = `<dc:identifier>podium:${computeChecksum(parts)}</dc:identifier>`
  return {
    ...parts,
    [PROPERTIES_PATH]: strToU8(readProperties(parts).replace('</cp:coreProperties>', `${identifier}$&`)),
  }
}

/** Whether a file is a PPTX that Podium exported and that hasn't changed since. */
export function isUneditedExport(bytes: Uint8Array): boolean {
  let parts: PackageParts
  try {
    let size = 0
    parts = unzipSync(bytes, { filter: ({ originalSize }) => (size += originalSize) <= MAX_UNPACKED_BYTES })
  } catch {
    return false
  }
  const properties = readProperties(parts)
  const checksum = RE_IDENTIFIER.exec(properties)?.[1]
  const original = { ...parts, [PROPERTIES_PATH]: strToU8(properties.replace(RE_IDENTIFIER, '')) }
  return checksum !== undefined && checksum === computeChecksum(original)
}
