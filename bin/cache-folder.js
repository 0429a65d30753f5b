import { createHash } from 'node:crypto'
import {
  accessSync,
  constants,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'

/** Where programs of this system keep what they could make again. */
function userCaches() {
  const { XDG_CACHE_HOME, LOCALAPPDATA } = process.env
  if (process.platform === 'win32' && LOCALAPPDATA)
    return LOCALAPPDATA
  return process.platform === 'darwin'
    ? join(homedir(), 'Library', 'Caches')
    : XDG_CACHE_HOME || join(homedir(), '.cache')
}

function isWritable(folder) {
  try {
    accessSync(folder, constants.W_OK)
    return true
  }
  catch {
    return false
  }
}

/**
 * The folder in which an installed Podium keeps what it need not make twice:
 * the user's own, since the package may belong to somebody else or lie where nothing can be written.
 * Another version begins with an empty one. Undefined in a checkout, which has `node_modules/.cache`.
 * @param {string} root folder of the package
 * @returns {string | undefined} its path
 */
export function cacheFolder(root) {
  if (!root.split(/[\\/]/).includes('node_modules') && isWritable(root))
    return undefined
  const folder = join(userCaches(), 'podium-slides', createHash('sha256').update(root).digest('hex').slice(0, 12))
  const stamp = join(folder, 'installed')
  const installed = String(statSync(join(root, 'package.json')).ctimeMs)
  try {
    if (!existsSync(stamp) || readFileSync(stamp, 'utf8') !== installed) {
      rmSync(folder, { recursive: true, force: true })
      mkdirSync(folder, { recursive: true })
      writeFileSync(stamp, installed)
    }
    accessSync(folder, constants.W_OK)
    return folder
  }
  catch {
    // Nobody's home, or a full disk: a later run clears this away, by its name (src/cli/temporary-folder.ts).
    return mkdtempSync(join(tmpdir(), `podium-${process.pid}-`))
  }
}
