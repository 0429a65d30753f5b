import { mkdir, rename, stat } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import process from 'node:process'
import { setTimeout as sleep } from 'node:timers/promises'
import { inTemporaryFolder } from './temporary-folder.ts'

/** Windows refuses to move what another program has open; a virus scanner soon lets go of it, a viewer doesn't. */
async function move(from: string, to: string, path: string): Promise<void> {
  for (let pause = 20; ; pause *= 2) {
    const problem = await rename(from, to).then(() => undefined, (error: NodeJS.ErrnoException) => error)
    if (problem === undefined)
      return
    if (process.platform !== 'win32' || !['EPERM', 'EACCES', 'EBUSY'].includes(problem.code!))
      throw problem
    if (pause > 1000)
      throw new Error(`${path}: another program has it open, or a file in it: close it there and try again`)
    await sleep(pause)
  }
}

/**
 * Makes a file or folder aside and moves it into place when it is whole, so that a failure leaves what stood there
 * before.
 * @param path where the result belongs; its parent folders are made
 * @param make writes the result at the path that it is given, a sibling on the same disk
 * @throws Error of one line if another program keeps the old one open
 */
export async function replace(path: string, make: (aside: string) => Promise<void>): Promise<void> {
  await inTemporaryFolder(dirname(path), async (folder) => {
    const aside = join(folder, basename(path))
    await make(aside)
    // A file takes the place of another in one step. A folder that isn't empty has to be moved away first.
    if (!await stat(path).then(entry => entry.isDirectory(), () => false))
      return move(aside, path, path)
    const before = join(folder, 'before', basename(path))
    await mkdir(dirname(before))
    await move(path, before, path)
    await move(aside, path, path).catch(async (error) => {
      await rename(before, path)
      throw error
    })
  })
}
