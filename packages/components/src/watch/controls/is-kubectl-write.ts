const PROGRAMS = ['kubectl', 'k']
/** `edit` is missing, because it needs the terminal's editor. */
const WRITE_COMMANDS = [
  'annotate',
  'apply',
  'autoscale',
  'cordon',
  'create',
  'delete',
  'drain',
  'expose',
  'label',
  'patch',
  'replace',
  'rollout pause',
  'rollout restart',
  'rollout resume',
  'rollout undo',
  'run',
  'scale',
  'set',
  'taint',
  'uncordon',
]

const RE_QUOTED = /'[^']*'|"(?:[^"\\]|\\.)*"|\\./g
/** Includes a quote that isn't closed. */
const RE_SHELL_SYNTAX = /[|&;<>`$'"]/
const RE_FLAG = /\s(?:(?:-n|--namespace|--context|--as|--as-group)\s+\S+|-\S+)/g
/** These print or attach. A container's own arguments come after `--`. */
const RE_TERMINAL_FLAG = /\s(?:-h|--help|-it?|-ti|--stdin|--attach|--rm|--edit)(?=\s|$)/

/** Whether a command line is one kubectl command that writes, and needs neither a shell nor a terminal. */
export function isKubectlWrite(command: string): boolean {
  const unquoted = command.replace(RE_QUOTED, '_')
  if (RE_SHELL_SYNTAX.test(unquoted) || RE_TERMINAL_FLAG.test(unquoted.split(' -- ')[0]!)) return false

  const [program = '', verb = '', subcommand] = unquoted.replace(RE_FLAG, '').trim().split(/\s+/)
  return PROGRAMS.includes(program) && [verb, `${verb} ${subcommand}`].some(name => WRITE_COMMANDS.includes(name))
}
