/** Tells the real kubectl's commands and flags from typing errors. `real-commands.json` lists those of kubectl 1.34. */
import realCommands from './real-commands.json' with { type: 'json' }

/** Flags such as `output/o` by command path. The empty path has the global flags. */
const flagsByCommand: Readonly<Record<string, string>> = realCommands

const ALIASES: Readonly<Record<string, string>> = {
  cj: 'cronjob',
  cm: 'configmap',
  deploy: 'deployment',
  ing: 'ingress',
  no: 'node',
  nodes: 'node',
  ns: 'namespace',
  pc: 'priorityclass',
  pdb: 'poddisruptionbudget',
  po: 'pod',
  pods: 'pod',
  resourcequota: 'quota',
  sa: 'serviceaccount',
  svc: 'service',
}

export const realCommandNames = Object.keys(flagsByCommand).filter(name => name && !name.includes(' '))

/** Returns the longest real command path that the arguments start with, such as `create ingress`. */
export function findRealCommand(argv: readonly string[]): string | undefined {
  const words = argv
    .slice(0, 3)
    .map((word, index) => (index === 1 && Object.hasOwn(ALIASES, word) ? ALIASES[word] : word))
  return [3, 2, 1]
    .map(length => words.slice(0, length).join(' '))
    .find(name => name && Object.hasOwn(flagsByCommand, name))
}

/** Whether the real command has this flag, given by its long name or its shorthand. */
export function isRealFlag(command: string, flag: string): boolean {
  const flags = `${flagsByCommand['']} ${flagsByCommand[findRealCommand(command.split(' ')) ?? '']} record`
  return flags.split(/[ /]/).includes(flag)
}
