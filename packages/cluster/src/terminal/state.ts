/** What a terminal remembers between command lines. It is plain JSON and part of the link format. */
import { resolvePath } from '../kubelet/shell/resolve-path.ts'

const SECTIONS = ['files', 'variables', 'aliases', 'settings'] as const
type Section = (typeof SECTIONS)[number]

/** Files are keyed by absolute path. The settings are `cwd` and kubectl's `namespace`. */
export type TerminalState = Readonly<Record<Section, Readonly<Record<string, string>>>>

/** The entries that a command line changed. `null` removes one. */
export type TerminalChanges = Partial<Record<Section, Record<string, string | null>>>

export const HOME = '/root'

/** @param files text by path, relative to the home directory */
export function createTerminalState(files: Readonly<Record<string, string>> = {}): TerminalState {
  return {
    files: Object.fromEntries(Object.entries(files).map(([name, text]) => [resolvePath(HOME, name), text])),
    variables: { HOME, PATH: '/usr/local/bin:/usr/bin:/bin' },
    aliases: { k: 'kubectl' },
    settings: { cwd: HOME, namespace: 'default' },
  }
}

export function applyTerminalChanges(state: TerminalState, changes: TerminalChanges): TerminalState {
  const merge = (section: Section) =>
    Object.entries({ ...state[section], ...changes[section] }).filter(([, value]) => value !== null)
  return Object.fromEntries(SECTIONS.map(section => [section, Object.fromEntries(merge(section))])) as TerminalState
}

/** Returns undefined if the states are equal. */
export function diffTerminalStates(before: TerminalState, after: TerminalState): TerminalChanges | undefined {
  const sections = SECTIONS.flatMap(section => {
    const keys = Object.keys({ ...before[section], ...after[section] }).filter(
      key => before[section][key] !== after[section][key],
    )
    return keys.length ? [[section, Object.fromEntries(keys.map(key => [key, after[section][key] ?? null]))]] : []
  })
  return sections.length ? Object.fromEntries(sections) : undefined
}
