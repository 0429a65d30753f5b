/** Small commands: `patch`, `api-resources`, `cluster-info` and `version`. */
import type { CommandContext, KubectlCommand } from './command-context.ts'
import type { DiscoveredResource } from './resolve-resources.ts'
import { parse } from 'yaml'
import { callApi } from './command-context.ts'
import { NotModelledError, UsageError } from './errors.ts'
import { buildApiPath, discoverResources, fetchTargetObjects, getQualifiedKind } from './resolve-resources.ts'
import { alignTable } from './table.ts'

/** Models staging/src/k8s.io/kubectl/pkg/cmd/patch/patch.go */
async function runPatch(context: CommandContext): Promise<void> {
  const types: Record<string, string> = {
    strategic: 'application/strategic-merge-patch+json',
    merge: 'application/merge-patch+json',
    json: 'application/json-patch+json',
  }
  const type = types[context.flags.getString('type')?.toLowerCase() ?? 'strategic']
  const text = context.flags.getString('patch')
  if (!type || text === undefined) {
    throw new UsageError(
      type
        ? 'must specify --patch or --patch-file containing the contents of the patch'
        : `--type must be one of [json merge strategic], not ${JSON.stringify(context.flags.getString('type'))}`,
    )
  }
  for (const {
    resource,
    object: { metadata },
  } of await fetchTargetObjects(context, context.args, { continueOnError: true })) {
    const patched = await callApi(context, 'PATCH', buildApiPath(resource, metadata.namespace, metadata.name), {
      type,
      // kubectl takes any text that starts with a brace for JSON, so YAML's flow style doesn't work.
      body: text.trimStart().startsWith('{') ? text : JSON.stringify(parse(text)),
    })
    const isChanged = patched.metadata.resourceVersion !== metadata.resourceVersion
    context.print(`${getQualifiedKind(resource)}/${metadata.name} patched${isChanged ? '' : ' (no change)'}`)
  }
}

async function runApiResources(context: CommandContext): Promise<void> {
  const getSortKey = ({ group, resource }: DiscoveredResource) => `${group} ${resource}`
  const all = (await discoverResources(context)).toSorted((a, b) => (getSortKey(a) < getSortKey(b) ? -1 : 1))
  const { flags } = context
  const isSelected = ({ namespaced, group }: DiscoveredResource) =>
    flags.getBoolean('namespaced', namespaced) === namespaced && (flags.getString('api-group') ?? group) === group
  const rows = all
    .filter(isSelected)
    .map(({ resource, shortNames, group, version, namespaced, kind }) =>
      [resource, shortNames.join(','), [group, version].filter(Boolean).join('/'), namespaced, kind].join('\t'),
    )
  context.print(alignTable(['NAME\tSHORTNAMES\tAPIVERSION\tNAMESPACED\tKIND', ...rows]))
}

/** Prints the API server's in-cluster address. Models staging/src/k8s.io/kubectl/pkg/cmd/clusterinfo/clusterinfo.go */
async function runClusterInfo(context: CommandContext): Promise<void> {
  const { spec } = await callApi(context, 'GET', '/api/v1/namespaces/default/services/kubernetes')
  context.print(`Kubernetes control plane is running at https://${spec.clusterIP}:${spec.ports[0].port}`)
}

async function runVersion(context: CommandContext): Promise<void> {
  const { gitVersion } = await callApi(context, 'GET', '/version')
  context.print(`Server Version: ${gitVersion}`)
}

export const miscCommands: Record<string, KubectlCommand> = {
  'patch': { flags: 'patch/p= type= selector/l= all', run: runPatch },
  'api-resources': { flags: 'namespaced api-group=', run: runApiResources },
  'cluster-info': { flags: '', run: runClusterInfo },
  'version': { flags: '', run: runVersion },
  'port-forward': {
    flags: 'address=',
    run: () => Promise.reject(new NotModelledError('ports on your machine. Call a Service instead: curl NAME')),
  },
}
