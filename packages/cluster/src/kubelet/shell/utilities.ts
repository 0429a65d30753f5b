/** The utilities available in an image with a shell. Their output follows BusyBox. */
import type { ShellUtility } from './utilities/helpers.ts'
import { builtins } from './utilities/builtins.ts'
import { fileTools } from './utilities/files.ts'
import { createUnmodelledUtility } from './utilities/helpers.ts'
import { networkTools } from './utilities/network.ts'
import { systemTools } from './utilities/system.ts'
import { lineTools } from './utilities/text-filters.ts'

const noOpCommands = 'set trap true : umask sync ulimit kill'.split(' ')
const unmodelledCommands =
  'df dig du find free ip less mount netstat top uptime vi watch apt apt-get apk pip ss traceroute nproc lsof strace'.split(
    ' ',
  )

export const utilities: Readonly<Record<string, ShellUtility>> = {
  ...Object.fromEntries(noOpCommands.map(name => [name, () => 0])),
  ...Object.fromEntries(unmodelledCommands.map(name => [name, createUnmodelledUtility(name)])),
  ...builtins,
  ...fileTools,
  ...lineTools,
  ...networkTools,
  ...systemTools,
  which: ([name = ''], { io }) => {
    const exists = Object.hasOwn(utilities, name)
    io.out(exists ? `/usr/bin/${name}\n` : '')
    return Number(!exists)
  },
}
