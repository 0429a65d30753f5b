/** `logs -f`: the API server answers a log as it is now, so whoever follows it is told each second what is new. */
import type { ApiRequest } from './apiserver/requests.ts'
import type { ApiResponse, Doc } from './apiserver/status.ts'

const linesOf = (text: string) => text.split('\n').slice(0, -1)

/** Whether the container that a log is of has ended for good. */
function isOver({ status, body }: ApiResponse, container: string | null): boolean {
  if (status >= 300)
    return true
  const { containerStatuses = [], initContainerStatuses = [], phase } = (body as Doc).status
  const own = [...containerStatuses, ...initContainerStatuses].find(({ name }) => !container || name === container)
  return own?.state?.terminated !== undefined && ['Succeeded', 'Failed'].includes(phase)
}

/**
 * The lines of a log, and then those that come, until its container has ended.
 * `path` is that of the log, with its parameters.
 *
 * @returns the refusal, if there is one
 */
export async function* followLog(
  ask: (request: ApiRequest) => Promise<ApiResponse>,
  path: string,
  pause: () => Promise<void>,
): AsyncGenerator<string[], ApiResponse | undefined> {
  const [place = '', search = ''] = path.split('?')
  const parameters = new URLSearchParams(search)
  const tail = parameters.get('tailLines')
  for (const name of ['follow', 'tailLines'])
    parameters.delete(name)
  const first = `${place}?${parameters}`
  for (const name of ['sinceSeconds', 'sinceTime'])
    parameters.delete(name)
  for (let told: number | undefined; ;) {
    // Asked before the log, so that its last lines aren't missed.
    const pod = await ask({ method: 'GET', path: place.replace(/\/log$/, '') })
    const recent = told === undefined ? await ask({ method: 'GET', path: first }) : undefined
    const log = recent && recent.status >= 300 ? recent : await ask({ method: 'GET', path: `${place}?${parameters}` })
    if (log.status >= 300)
      return told === undefined ? log : undefined
    const lines = linesOf(log.body as string)
    // A container that was started again begins its log anew.
    const from = recent
      ? Math.max(0, lines.length - Math.min(linesOf(recent.body as string).length, Number(tail ?? Infinity)))
      : told! > lines.length
        ? 0
        : told!
    if (lines.length > from)
      yield lines.slice(from)
    told = lines.length
    if (isOver(pod, parameters.get('container')))
      return undefined
    await pause()
  }
}
