/** The terminal's files and variables are part of the action history, so they rewind, sync and travel in links. */
import type { TerminalState } from '#cluster/terminal'
import type { ClusterRun } from './cluster-run.ts'
import { applyTerminalChanges, createTerminalState } from '#cluster/terminal'
import webManifest from '#web-manifest'

export const INITIAL_TERMINAL_STATE = createTerminalState({ 'web.yaml': webManifest.replace(/^\uFEFF|\r/g, '') })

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
