/** `kubectl get --raw`. Models staging/src/k8s.io/kubectl/pkg/rawhttp/raw.go */
import type { CommandContext } from './command-context.ts'
import { callApi } from './command-context.ts'
import { ApiStatusError, ArgumentError, NotModelledError, UsageError } from './errors.ts'

/** What client-go makes of an error response that isn't a Status. */
function toStatusError({ status: { code, message } }: ApiStatusError): ApiStatusError {
  const body =
    code === 404
      ? { reason: 'NotFound', message: 'the server could not find the requested resource' }
      : {
          reason: 'InternalError',
          message: `an error on the server (${JSON.stringify(message)}) has prevented the request from succeeding`,
        }
  return new ApiStatusError({ status: code, body })
}

export async function runGetRaw(context: CommandContext, path: string): Promise<void> {
  const { args, flags, print, write } = context
  if (args.length) throw new UsageError('arguments may not be passed when --raw is specified')
  if (flags.getString('output')) throw new ArgumentError('--raw and --output are mutually exclusive')
  if (!path.startsWith('/')) throw new ArgumentError('--raw must be a valid URL path')
  if (/[?&](?:watch|follow)=|\/watch\//.test(path))
    throw new NotModelledError('a stream with --raw. Use kubectl get -w')
  const body: unknown = await callApi(context, 'GET', path).catch(error => {
    throw error instanceof ApiStatusError && error.status.kind !== 'Status' ? toStatusError(error) : error
  })
  if (typeof body === 'string') write(body)
  else print(JSON.stringify(body))
}
