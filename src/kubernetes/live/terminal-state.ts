/** The terminal's files and variables are part of the action history, so they rewind, sync and travel in links. */
import type { TerminalState } from '#cluster/terminal'
import type { ClusterRun } from './cluster-run.ts'
import { applyTerminalChanges, createTerminalState } from '#cluster/terminal'

/** A copy of snippets/web.yaml, because this module also runs where there is no file system. */
const WEB_MANIFEST = `apiVersion: apps/v1
kind: Deployment
metadata: { name: web, labels: { app: web } }
spec:
  replicas: 3
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: nginx
          image: nginx
          resources: { requests: { cpu: "2", memory: 1Gi } }
`

export const INITIAL_TERMINAL_STATE = createTerminalState({ 'web.yaml': WEB_MANIFEST })

/** Returns the terminal's state at the run's current position. */
export function getTerminalState({ history, done }: Pick<ClusterRun, 'history' | 'done'>): TerminalState {
  return history.actions
    .slice(0, done)
    .reduce(
      (state, { does }) => ('terminal' in does ? applyTerminalChanges(state, does.terminal) : state),
      INITIAL_TERMINAL_STATE,
    )
}

/** Lists the files below the working directory by relative path, for completion. */
export function listTerminalFiles(run: ClusterRun): string[] {
  const { files, settings } = getTerminalState(run)
  const prefix = `${settings.cwd}/`.replace('//', '/')
  return Object.keys(files).flatMap(path => (path.startsWith(prefix) ? [path.slice(prefix.length)] : []))
}
