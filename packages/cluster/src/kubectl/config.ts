/** `kubectl config`, for a kubeconfig with one context. */
import type { CommandContext, KubectlCommand } from './command-context.ts'
import { NotModelledError, UsageError } from './errors.ts'
import { alignColumns, tableLayout } from './tabwriter.ts'

const CONTEXT_NAME = 'podium'

async function runUseContext({ args: [name = ''], print }: CommandContext): Promise<void> {
  if (name !== CONTEXT_NAME) throw new UsageError(`no context exists with the name: ${JSON.stringify(name)}`)
  print(`Switched to context "${CONTEXT_NAME}".`)
}

async function runSetContext({ args: [name], flags, print, workspace }: CommandContext): Promise<void> {
  if (!name && !flags.getBoolean('current'))
    throw new UsageError('you must specify a non-empty context name or --current')
  if (!workspace || (name && name !== CONTEXT_NAME))
    throw new NotModelledError(workspace ? 'a second context' : 'a kubeconfig file')
  const namespace = flags.getString('namespace')
  if (namespace !== undefined) workspace.setNamespace(namespace || 'default')
  print(`Context "${CONTEXT_NAME}" modified.`)
}

async function runGetContexts({ args, flags, print, workspace, errors }: CommandContext): Promise<void> {
  const output = flags.getString('output')
  if (output && output !== 'name')
    throw new UsageError(
      `--output ${output} is not available in kubectl config get-contexts; resetting to default output format`,
    )
  errors.push(...args.filter(name => name !== CONTEXT_NAME).map(name => new UsageError(`context ${name} not found`)))
  const isListed = !args.length || args.includes(CONTEXT_NAME)
  // A context has no namespace until one is set.
  const namespace = workspace?.namespace === 'default' ? '' : (workspace?.namespace ?? '')
  const rows = [
    ...(output || flags.getBoolean('no-headers') ? [] : ['CURRENT\tNAME\tCLUSTER\tAUTHINFO\tNAMESPACE']),
    ...(isListed
      ? [output ? CONTEXT_NAME : ['*', CONTEXT_NAME, CONTEXT_NAME, CONTEXT_NAME, namespace].join('\t')]
      : []),
  ]
  if (rows.length) print(alignColumns(rows.join('\n'), tableLayout))
}

export const configCommands: Record<string, KubectlCommand> = {
  'config current-context': { flags: '', run: async ({ print }) => print(CONTEXT_NAME) },
  'config get-contexts': { flags: 'output/o= no-headers', run: runGetContexts },
  'config use-context': { flags: '', run: runUseContext },
  'config set-context': { flags: 'current', run: runSetContext },
}
