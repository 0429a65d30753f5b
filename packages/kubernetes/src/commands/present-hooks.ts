import type { ClusterOptions } from '#cli/extension'
import { UserError } from '#base/errors'
import { assertReadable, resolveTarget } from '#live/real-cluster'
import { getDefaultKubeconfigPath } from './kubeconfig.ts'

/** Tells the Vite plugins to serve the simulated cluster to kubectl, or to show a real one. */
export async function getServerEnv({ cluster, ...selection }: ClusterOptions): Promise<NodeJS.ProcessEnv> {
  if (selection.context === undefined) {
    if (selection.namespace !== undefined || selection.isWhole) {
      throw new UserError(
        `--${selection.isWhole ? 'all-namespaces' : 'namespace'} needs --context. ` +
          'Run "kubectl config get-contexts" to list your contexts',
      )
    }
    return cluster ? { VITE_PODIUM_SERVED: getDefaultKubeconfigPath() } : {}
  }
  if (cluster) throw new UserError("--cluster (simulated) and --context (real) can't be used together")
  const target = await resolveTarget(selection)
  await assertReadable(target)
  return {
    VITE_PODIUM_CONTEXT: target.context,
    ...(target.namespace !== undefined && { PODIUM_NAMESPACE: target.namespace }),
  }
}
