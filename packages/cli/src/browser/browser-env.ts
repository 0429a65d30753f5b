import { Buffer } from 'node:buffer'
import { tmpdir } from 'node:os'
import process from 'node:process'
import { getUnisolatedEnv } from '../safe-write/temporary-folder.ts'

/** A full Chromium opens a socket 45 characters below TMPDIR, and a socket's path has at most 107. */
const MAX_TMPDIR_BYTES = 62

/** The environment for a browser, with a TMPDIR that is short enough. */
export function getBrowserEnv(): NodeJS.ProcessEnv {
  if (process.platform !== 'linux') return process.env

  const folders = [tmpdir(), getUnisolatedEnv().TMPDIR]
  const short = folders.find(folder => folder && Buffer.byteLength(folder) <= MAX_TMPDIR_BYTES)
  return { ...process.env, TMPDIR: short ?? '/tmp' }
}
