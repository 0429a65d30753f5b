/** Adds the served cluster to a kubeconfig, preserving its other contents. */
import type { Document } from 'yaml'
import type { ServedCluster } from './serve.ts'
import { Buffer } from 'node:buffer'
import { existsSync, mkdirSync, readFileSync, realpathSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import { isMap, isSeq, parseDocument } from 'yaml'
import { writeAndRename } from '#base/cache'
import { UserError } from '#base/errors'
import { formatSetVariable } from '#cli/log'

/** Name of the cluster, user and context entries. */
const CONTEXT_NAME = 'podium'

/** Adds an entry to a list, or replaces the one with the same name. */
function upsertEntry(document: Document, list: string, value: object): void {
  const entry = document.createNode({ name: CONTEXT_NAME, ...value })
  const entries = document.get(list)
  if (!isSeq(entries)) return document.set(list, [entry])
  const index = entries.items.findIndex(item => isMap(item) && item.get('name') === CONTEXT_NAME)
  if (index < 0) entries.add(entry)
  else entries.items[index] = entry
}

/** Whether the name is taken by something other than a simulated cluster, which always listens on loopback. */
function hasForeignEntry(document: Document): boolean {
  const config = document.toJS()
  const find = (list: string) => [config[list]].flat().find(entry => entry?.name === CONTEXT_NAME)
  const [cluster, user, context] = [find('clusters'), find('users'), find('contexts')]
  if (!cluster) return Boolean(user ?? context)
  return (
    !String(cluster.cluster?.server).startsWith('https://127.0.0.1:') ||
    (user !== undefined && Object.keys(user.user ?? {}).some(key => key !== 'token'))
  )
}

/**
 * Reads the kubeconfig that the simulated cluster will be added to, or starts an empty one.
 * @throws Error if adding the cluster would destroy something
 */
export function readKubeconfig(file: string): Document {
  const stats = statSync(file, { throwIfNoEntry: false })
  const text = stats?.isFile() ? readFileSync(file, 'utf8') : ''
  const document = parseDocument(text.trim() ? text : 'apiVersion: v1\nkind: Config\n')
  const isConfig = document.errors.length === 0 && isMap(document.contents) && document.get('kind') === 'Config'
  if (stats?.isFile() === false || !isConfig)
    throw new UserError(`${file}: this is not a kubeconfig, so it was not changed. Choose another file`)
  if (hasForeignEntry(document))
    throw new UserError(`${file}: it already has an entry named "${CONTEXT_NAME}". Rename it, or use another file`)
  return document
}

/**
 * Writes the cluster's connection details, readable only by the owner.
 * @returns whether the cluster is the current context
 * @throws see `readKubeconfig`
 */
export function writeKubeconfig(path: string, { url, certificate, token }: ServedCluster): boolean {
  const document = readKubeconfig(path)
  // Renaming over a symlink would replace the link.
  const file = existsSync(path) ? realpathSync(path) : path
  upsertEntry(document, 'clusters', {
    cluster: { 'server': url, 'certificate-authority-data': Buffer.from(certificate).toString('base64') },
  })
  upsertEntry(document, 'users', { user: { token } })
  upsertEntry(document, 'contexts', { context: { cluster: CONTEXT_NAME, user: CONTEXT_NAME } })
  if (!document.get('current-context')) document.set('current-context', CONTEXT_NAME)
  mkdirSync(dirname(file), { recursive: true, mode: 0o700 })
  writeAndRename(file, document.toString({ lineWidth: 0 }), { mode: 0o600 })
  return document.get('current-context') === CONTEXT_NAME
}

/**
 * Writes the kubeconfig and returns the commands that point kubectl at the cluster.
 * @throws see `writeKubeconfig`
 */
export function prepareKubectlInstructions(file: string, served: ServedCluster): string {
  const isCurrent = writeKubeconfig(file, served)
  return (
    `  ${formatSetVariable('KUBECONFIG', file)}\n` +
    `  kubectl ${isCurrent ? '' : `--context ${CONTEXT_NAME} `}get nodes`
  )
}
