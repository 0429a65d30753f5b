/** Utilities that report on the container and its clock, or consume its resources. */
import type { ShellUtility } from './helpers.ts'
import { RunsForeverSignal } from '../machine-state.ts'
import { createDatePlaceholder } from '../output-placeholders.ts'
import { refuseWrite } from '../read-only.ts'
import { createPrintUtility, parseByteSize, parseDurationMs } from './helpers.ts'

export const systemTools: Readonly<Record<string, ShellUtility>> = {
  date: createPrintUtility(({ machine }, args) => createDatePlaceholder(args, machine.time)),
  dd: (args, { machine, io }) => {
    const getValue = (name: string) => args.find(arg => arg.startsWith(`${name}=`))?.slice(name.length + 1)
    const file = getValue('of')
    if (file && refuseWrite({ machine, io }, file, `dd: can't open '${file}'`)) return 1

    // One block is held in memory. On /dev/shm, the whole output is.
    const isInMemory = file?.startsWith('/dev/shm')
    if (getValue('if') === '/dev/zero')
      machine.allocate(
        parseByteSize(getValue('bs') ?? '512') * (isInMemory ? Number(getValue('count') ?? Infinity) : 1),
      )
    return 0
  },
  hostname: createPrintUtility(({ machine }, args) => (args[0] === '-i' ? machine.address : machine.host)),
  id: createPrintUtility(({ machine: { user } }, args) =>
    /^-\w*n/.test(args[0] ?? '')
      ? user
        ? String(user)
        : 'root'
      : args[0]
        ? String(user)
        : user
          ? `uid=${user} gid=0(root) groups=0(root)`
          : 'uid=0(root) gid=0(root) groups=0(root),10(wheel)',
  ),
  ps: createPrintUtility(
    ({ machine }) => `PID   USER     TIME  COMMAND\n    1 root      0:00 ${machine.first}\n   12 root      0:00 ps`,
  ),
  sleep: (args, { machine, io }) => {
    const time = args.reduce((sum, arg) => sum + parseDurationMs(arg), 0)
    if (Number.isNaN(time) || !args.length) {
      io.err(args.length ? `sleep: invalid number '${args[0]}'\n` : 'BusyBox: sleep needs a time\n')
      return 1
    }
    machine.pass(time)
    return 0
  },
  stress: (args, { machine }) => {
    const getValue = (name: string) => args[args.indexOf(name) + 1]
    machine.allocate(
      args.includes('--vm')
        ? Number(getValue('--vm')) * parseByteSize(args.includes('--vm-bytes') ? getValue('--vm-bytes')! : '256m')
        : 0,
    )
    throw new RunsForeverSignal()
  },
  uname: createPrintUtility((_, args) => (args.length ? 'not modelled: the kernel of a simulated node' : 'Linux')),
  whoami: createPrintUtility(({ machine }) => (machine.user ? `whoami: unknown uid ${machine.user}` : 'root')),
  yes: (_, { io }) => {
    io.out('\uE005Infinity')
    return 0
  },
}
