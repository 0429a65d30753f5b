import { homedir } from 'node:os'
import { join } from 'node:path'

/** The kubeconfig for simulated clusters. It is a separate file, so kubectl's own config is never changed. */
export const getDefaultKubeconfigPath = (): string => join(homedir(), '.kube', 'podium')
