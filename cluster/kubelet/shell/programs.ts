/** The small programs that an image with a shell has, in busybox' words. */
import type { Program } from './programs/program.ts'
import { builtins } from './programs/builtins.ts'
import { fileTools } from './programs/files.ts'
import { lineTools } from './programs/lines.ts'
import { networkTools } from './programs/network.ts'
import { unknown } from './programs/program.ts'
import { systemTools } from './programs/system.ts'

const quiet = 'chmod chown set trap true : umask sync ulimit kill'.split(' ')
const unimitated
  = 'df dig du find free ip less mount netstat top uptime vi watch apt apt-get apk pip ss traceroute nproc lsof strace'.split(
    ' ',
  )

export const programs: Readonly<Record<string, Program>> = {
  ...Object.fromEntries(quiet.map(name => [name, () => 0])),
  ...Object.fromEntries(unimitated.map(name => [name, unknown(name)])),
  ...builtins,
  ...fileTools,
  ...lineTools,
  ...networkTools,
  ...systemTools,
  which: ([name = ''], { io }) => {
    const isThere = Object.hasOwn(programs, name)
    io.out(isThere ? `/usr/bin/${name}\n` : '')
    return Number(!isThere)
  },
}
