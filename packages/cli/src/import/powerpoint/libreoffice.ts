/** Converts a presentation to PDF with the user's LibreOffice. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { readFile, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { delimiter, join, resolve } from 'node:path'
import process from 'node:process'
import { pathToFileURL } from 'node:url'
import { UserError } from '#base/errors'
import { killProcessTree } from '../../kill-process-tree.ts'
import { TMPDIR_VARIABLE, withTemporaryFolder } from '../../safe-write/temporary-folder.ts'
import { getApplicationFolders } from '../../slidev/find-chromium.ts'

const IS_WINDOWS = process.platform === 'win32'
/** On Windows, `soffice.exe` may return before the work is done. */
const COMMANDS = IS_WINDOWS ? ['soffice.com'] : ['soffice', 'libreoffice']
/** Relative to the application folders. */
const APPLICATIONS: Record<string, string> = {
  darwin: 'LibreOffice.app/Contents/MacOS/soffice',
  win32: 'LibreOffice\\program\\soffice.com',
}

/** @throws {UserError} if PODIUM_LIBREOFFICE is set, but not to a file */
export function findLibreOffice(): string | undefined {
  const configuredPath = process.env.PODIUM_LIBREOFFICE
  if (configuredPath) {
    if (existsSync(configuredPath)) return resolve(configuredPath)
    throw new UserError(`PODIUM_LIBREOFFICE: ${configuredPath} doesn't exist. Fix the path or unset the variable`)
  }

  const folders = (process.env.PATH ?? '').split(delimiter).filter(folder => folder !== '')
  const onPath = COMMANDS.flatMap(command => folders.map(folder => resolve(folder, command)))
  const application = APPLICATIONS[process.platform]
  const installed = application ? getApplicationFolders().map(folder => join(folder, application)) : []
  return [...onPath, ...installed].find(path => existsSync(path))
}

async function runInFolder(program: string, folder: string, signal: AbortSignal): Promise<void> {
  // With the user's profile, an open LibreOffice window would get the job, and the user's settings would apply.
  const profile = `-env:UserInstallation=${pathToFileURL(join(folder, 'profile'))}`
  const child = spawn(program, [profile, '--headless', '--norestore', '--convert-to', 'pdf', 'figures.pptx'], {
    cwd: folder,
    env: { ...process.env, [TMPDIR_VARIABLE]: folder },
    stdio: 'ignore',
    detached: !IS_WINDOWS,
    windowsHide: true,
  })

  // `soffice` is a launcher. After Ctrl-C, its children must be gone before the folder is removed.
  const kill = () => killProcessTree(child, 'SIGKILL')
  process.prependOnceListener('exit', kill)
  try {
    await once(child, 'exit', { signal })
  } finally {
    process.off('exit', kill)
    if (signal.aborted) kill()
  }
}

/** @throws {Error} if LibreOffice fails, or `signal` stops it */
export function convertToPdf(program: string, deck: Uint8Array, signal: AbortSignal): Promise<Uint8Array> {
  return withTemporaryFolder(tmpdir(), async folder => {
    await writeFile(join(folder, 'figures.pptx'), deck)
    await runInFolder(program, folder, signal)
    // Its exit code is 0 even if it can't read the file.
    return readFile(join(folder, 'figures.pdf'))
  })
}
