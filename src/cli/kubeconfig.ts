import { homedir } from 'node:os'
import { join } from 'node:path'

/**
 * Where kubectl is told of simulated clusters, unless somebody names another file:
 * beside its own, which stays as it is.
 */
export const ownKubeconfig = (): string => join(homedir(), '.kube', 'podium')
