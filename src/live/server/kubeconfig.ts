/** The file by which kubectl finds the served cluster. One that is there keeps all that it holds. */
import type { Document } from 'yaml'
import type { ServedCluster } from './serve.ts'
import { Buffer } from 'node:buffer'
import { existsSync, mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { isMap, isSeq, parseDocument } from 'yaml'

/** What the cluster, its user and its context are called. */
const contextName = 'podium'

/** Puts an entry into a list of named ones, in the place of an older one of the same name. */
function setNamed(document: Document, list: string, value: object): void {
  const entry = document.createNode({ name: contextName, ...value })
  const present = document.get(list)
  if (!isSeq(present))
    return document.set(list, [entry])
  const index = present.items.findIndex(item => isMap(item) && item.get('name') === contextName)
  if (index < 0)
    present.add(entry)
  else
    present.items[index] = entry
}

/**
 * Writes how to reach the cluster; only the owner may read it.
 *
 * @returns whether kubectl uses it without being told the context
 * @throws Error naming the file, if that is something other than a kubeconfig
 */
export function writeKubeconfig(file: string, { url, certificate, token }: ServedCluster): boolean {
  const isFolder = statSync(file, { throwIfNoEntry: false })?.isDirectory()
  const text = existsSync(file) && !isFolder ? readFileSync(file, 'utf8') : ''
  const document = parseDocument(text.trim() ? text : 'apiVersion: v1\nkind: Config\n')
  if (isFolder || document.errors.length || !isMap(document.contents) || document.get('kind') !== 'Config')
    throw new Error(`${file}: this is no kubeconfig, so nothing was written: name another file`)
  setNamed(document, 'clusters', {
    cluster: { 'server': url, 'certificate-authority-data': Buffer.from(certificate).toString('base64') },
  })
  setNamed(document, 'users', { user: { token } })
  setNamed(document, 'contexts', { context: { cluster: contextName, user: contextName } })
  if (!document.get('current-context'))
    document.set('current-context', contextName)
  mkdirSync(dirname(file), { recursive: true, mode: 0o700 })
  // Written beside it and put in its place, so that nobody ever reads half a file.
  const draft = `${file}.${process.pid}`
  writeFileSync(draft, document.toString({ lineWidth: 0 }), { mode: 0o600 })
  renameSync(draft, file)
  return document.get('current-context') === contextName
}

/**
 * Writes the file, and gives the lines that bring a kubectl in another terminal to the cluster.
 * @throws as `writeKubeconfig`
 */
export function invite(file: string, served: ServedCluster): string {
  const isCurrent = writeKubeconfig(file, served)
  return `  export KUBECONFIG=${/^[\w./-]+$/.test(file) ? file : `'${file}'`}\n`
    + `  kubectl ${isCurrent ? '' : `--context ${contextName} `}get nodes`
}
