/** The start of an absolute path on Windows, macOS or Linux. */
export const LOCAL_PATH: string = String.raw`(?:[a-z]:[\\/]|\\\\|file:|~/|/(?:Users|home|root|tmp|var|private|mnt|Volumes)/)`
const RE_LOCAL_PATH = new RegExp(`^${LOCAL_PATH}`, 'i')

/** Whether a path is surely one on the author's disk, and not one from the root of a site. */
export function isLocalPath(path: string): boolean {
  return RE_LOCAL_PATH.test(path)
}
