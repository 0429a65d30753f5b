/** `kubectl exec`. Models staging/src/k8s.io/kubectl/pkg/cmd/exec/exec.go */
import type { Unstructured } from '../apiserver/status-errors.ts'
import type { CommandContext } from './command-context.ts'
import { execHeader } from '../apiserver/exec.ts'
import { formatQuery } from './command-context.ts'
import { ApiStatusError, ArgumentError, ExitCodeError, NotModelledError, UsageError } from './errors.ts'
import { findPod, validateContainerFlag } from './logs.ts'

export const execFlags = 'stdin/i tty/t container/c= quiet/q'

export async function runExec(context: CommandContext): Promise<void> {
  const { trailingArgs: command, args, flags, api, write, warn } = context
  const input = flags.getBoolean('stdin') ? context.input : undefined
  if (!args.length) throw new UsageError('pod, type/name or --filename must be specified')
  if (args.length > 1 && !command.length)
    throw new ArgumentError('exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead')
  if (!command.length) throw new UsageError('you must specify at least one command for the container')
  if (command.length === 1 && /(?:^|\/)(?:ba|a|da)?sh$/.test(command[0]!) && !input)
    throw new NotModelledError('a shell to type in. One command at a time: kubectl exec POD -- ls /tmp')
  const pod = await findPod(context, args[0]!)
  const { phase } = pod.status
  if (phase === 'Succeeded' || phase === 'Failed')
    throw new UsageError(`cannot exec into a container in a completed pod; current phase is ${phase}`)
  validateContainerFlag(context, pod)
  const {
    metadata: { namespace, name },
    spec,
  } = pod
  const names: string[] = spec.containers.map((each: Unstructured) => each.name)
  if (names.length > 1 && !flags.getString('container')) {
    warn(
      `Defaulted container ${JSON.stringify(names[0])} out of: ` +
        `${[...names, ...(spec.initContainers ?? []).map((each: Unstructured) => `${each.name} (init)`)].join(', ')}`,
    )
  }
  const commandQuery = command.map(word => `&command=${encodeURIComponent(word)}`).join('')
  const response = await api.ask({
    method: 'POST',
    path:
      `/api/v1/namespaces/${namespace}/pods/${name}/exec${formatQuery({ container: flags.getString('container') ?? names[0] })}` +
      `${commandQuery}`,
    headers: { [execHeader]: '1' },
    ...(input && { body: { input } }),
  })
  if (response.status >= 300) throw new ApiStatusError(response)
  const {
    says: output,
    code,
    error,
  } = response.body as {
    says: { text: string; isError?: boolean }[]
    code?: number
    error?: string
  }
  if (error) throw new UsageError(`Internal error occurred: error executing command in container: ${error}`)
  for (const isError of [false, true]) {
    const text = output
      .filter(each => Boolean(each.isError) === isError)
      .map(each => each.text)
      .join('')
    if (text && isError) warn(text.replace(/\n$/, ''))
    else if (text) write(text)
  }
  if (code === undefined) warn('not modelled: a command that runs on; it was left')
  else if (code) throw new ExitCodeError(`command terminated with exit code ${code}`, code)
}
