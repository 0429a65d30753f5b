/** Programs that tell of the container and its clock, or use up what it has. */
import type { Program } from './program.ts'
import { RunsOn } from '../machine.ts'
import { dateMark } from '../text.ts'
import { bytes, durationOf, say } from './program.ts'

export const systemTools: Readonly<Record<string, Program>> = {
  date: say(({ machine }, args) => dateMark(args, machine.time)),
  dd: (args, { machine }) => {
    const value = (name: string) => args.find(arg => arg.startsWith(`${name}=`))?.slice(name.length + 1)
    // All of one block lies in the memory, and so does a file system in it.
    const isInMemory = value('of')?.startsWith('/dev/shm')
    if (value('if') === '/dev/zero')
      machine.allocate(bytes(value('bs') ?? '512') * (isInMemory ? Number(value('count') ?? Infinity) : 1))
    return 0
  },
  hostname: say(({ machine }, args) => args[0] === '-i' ? machine.address : machine.host),
  id: say(({ machine: { user } }, args) =>
    /^-\w*n/.test(args[0] ?? '')
      ? user
        ? String(user)
        : 'root'
      : args[0]
        ? String(user)
        : user
          ? `uid=${user} gid=0(root) groups=0(root)`
          : 'uid=0(root) gid=0(root) groups=0(root),10(wheel)'),
  ps: say(
    ({ machine }) => `PID   USER     TIME  COMMAND\n    1 root      0:00 ${machine.first}\n   12 root      0:00 ps`,
  ),
  sleep: (args, { machine, io }) => {
    const time = args.reduce((sum, arg) => sum + durationOf(arg), 0)
    if (Number.isNaN(time) || !args.length) {
      io.err(args.length ? `sleep: invalid number '${args[0]}'\n` : 'BusyBox: sleep needs a time\n')
      return 1
    }
    machine.pass(time)
    return 0
  },
  stress: (args, { machine }) => {
    const value = (name: string) => args[args.indexOf(name) + 1]
    machine.allocate(
      args.includes('--vm')
        ? Number(value('--vm')) * bytes(args.includes('--vm-bytes') ? value('--vm-bytes')! : '256m')
        : 0,
    )
    throw new RunsOn()
  },
  uname: say((_, args) => args.length ? 'not modelled: the kernel of a simulated node' : 'Linux'),
  whoami: say(({ machine }) => machine.user ? `whoami: unknown uid ${machine.user}` : 'root'),
  yes: (_, { io }) => {
    io.out('\uE005Infinity')
    return 0
  },
}
