/** Filters what a block's commands did, rather than their text, so that no shell syntax can get around the filter. */
import type { Masker } from '#cluster/privacy'
import type { TerminalChanges } from '#cluster/terminal'
import type { SceneScript } from '#compiler'
import type { ClusterAction } from '../action-history.ts'
import type { ClusterRun } from '../cluster-run.ts'
import type { ClusterState } from '../record/cluster-state.ts'
import type { PlayedBlock } from './play-scene-block.ts'
import type { BlockReplay } from './published-block.ts'
import { posix } from 'node:path'
import { createMasker, filterFile, filterRequest } from '#cluster/privacy'
import { list } from '#cluster/simulation'
import { advanceRun, createForwardRun } from '../cluster-run.ts'
import { formatOutput } from '../record/format-output.ts'
import { formatCommand } from '../record/public-view.ts'
import { readClusterState } from '../record/read-cluster-state.ts'
import { startRecordedCluster } from '../record/start-cluster.ts'
import { replaySteps } from './create-checkpoints.ts'
import { mapLetters } from './pod-labels.ts'
import { createReplay } from './published-block.ts'

export interface FilteredReplay {
  replay: BlockReplay
  /** With placeholders, a pod fares differently than in the picture. */
  hasDiverged: boolean
}

/** Their names have the hash of a pod template, which a placeholder changes. */
const HASHED_RESOURCES = ['pods', 'replicasets', 'controllerrevisions']
const RE_NAME = /[a-z\d][a-z\d.-]*/g

function listShownTexts({ commands }: SceneScript, { steps, labels }: PlayedBlock): string[] {
  const commandTexts = commands.map((command, index) => {
    const output = steps.find(step => step.command?.index === index)?.output
    return [formatCommand(command), ...(output ? formatOutput(output, mapLetters(labels)).lines : [])].join('\n')
  })
  return [...commandTexts, ...steps.flatMap(({ state }) => Object.keys(state.services))]
}

function filterTerminal(changes: TerminalChanges, masker: Masker, publicTexts: readonly string[]): TerminalChanges {
  const { files = {}, variables = {}, aliases = {}, settings } = changes
  const filterEach = (section: Record<string, string | null>, filter: (key: string, text: string) => string[]) =>
    Object.fromEntries(Object.entries(section).map(([key, text]) => (text === null ? [key, null] : filter(key, text))))

  return {
    files: filterEach(files, (path, text) => [
      path,
      publicTexts.includes(text) ? text : filterFile(posix.basename(path), text, masker),
    ]),
    variables: filterEach(variables, (name, text) => [masker.maskWords(name), masker.maskValue(name, text)]),
    aliases: filterEach(aliases, (name, text) => [name, masker.maskValue(name, text)]),
    settings,
  }
}

/** Gives an action the names that the same objects have in the filtered cluster. */
function renameObjects(action: ClusterAction, real: ClusterRun, filtered: ClusterRun): ClusterAction {
  const listMetadata = ({ cluster }: ClusterRun) =>
    HASHED_RESOURCES.flatMap(resource => list(cluster, resource)).map(({ metadata }) => metadata)
  const namesByUid = new Map(listMetadata(filtered).map(({ uid, name }) => [uid, name]))
  const names = new Map(listMetadata(real).map(({ uid, name }) => [name, namesByUid.get(uid)]))

  return JSON.parse(JSON.stringify(action).replace(RE_NAME, name => names.get(name) ?? name))
}

function summarizePods({ pods }: ClusterState): string {
  return JSON.stringify(Object.entries(pods).map(([id, { node, status }]) => [id, node, status]))
}

/** `publicFiles` names the files that may be published whole. */
export function filterReplay(script: SceneScript, played: PlayedBlock, publicFiles: readonly string[]): FilteredReplay {
  const publicTexts = publicFiles.map(name => script.files[name]!)
  const titledTexts = publicFiles.map(name => `${name}\n${script.files[name]}`)
  const masker = createMasker({ shown: [...listShownTexts(script, played), ...titledTexts] })

  function filterAction({ at, does }: ClusterAction): ClusterAction {
    if ('terminal' in does) return { at, does: { terminal: filterTerminal(does.terminal, masker, publicTexts) } }
    return { at, does: 'method' in does ? filterRequest(does, masker) : does }
  }

  const real = createForwardRun('scene', startRecordedCluster({ nodes: script.nodes }))
  const filtered = createForwardRun('scene', startRecordedCluster({ nodes: script.nodes }))
  const actions: ClusterAction[] = []
  real.history = { ...real.history, actions: played.actions }
  filtered.history = { ...filtered.history, actions }

  for (const action of played.actions) {
    advanceRun(real, action.at)
    advanceRun(filtered, action.at)
    actions.push(filterAction(renameObjects(action, real, filtered)))
  }

  const replay = { ...createReplay(script, played), actions }
  const summaries = Array.from(replaySteps(replay), ({ cluster }) => summarizePods(readClusterState(cluster)))
  return { replay, hasDiverged: played.steps.some(({ state }, index) => summarizePods(state) !== summaries[index]) }
}
