/** Network utilities. */
import type { NetworkReply, NetworkRequest } from '../../../http.ts'
import type { ShellUtility, UtilityContext } from './helpers.ts'
import type { HttpCall, HttpClientResult } from './http-clients.ts'
import { CLUSTER_DNS_IP } from '../machine-state.ts'
import { createDatePlaceholder } from '../output-placeholders.ts'
import { isReadOnly } from '../read-only.ts'
import { createUnmodelledUtility, getOperands, getOptionValue, joinLines } from './helpers.ts'
import { parseCurl, parseWget } from './http-clients.ts'

/** In a loop condition, only the time from which the host responds matters. Returns the exit code. */
const checkAvailability = ({ machine }: UtilityContext, question: NetworkRequest): number =>
  Number(!machine.isAvailable(question))

function createHttpClient(read: (args: readonly string[]) => HttpCall | HttpClientResult): ShellUtility {
  return (args, context) => {
    const { machine, io } = context
    const call = read(args)
    if ('question' in call && machine.waiting) return checkAvailability(context, call.question)
    const result =
      'question' in call
        ? call.formatReply(
            machine.ask(call.question, call.patience),
            createDatePlaceholder(['+%a, %d %b %Y %T GMT'], machine.time),
          )
        : call
    const isRefused = result.save && isReadOnly(machine, machine.resolvePath(result.save.file))
    const { out, err, save, code } = isRefused ? result.save!.readOnly : result

    if (err) io.err(err)
    if (out) io.out(out)
    if (save && save.file !== '/dev/null') machine.write(machine.resolvePath(save.file), save.text)
    return code
  }
}

/** Up to BusyBox 1.28, nslookup has a different output format. */
const isLegacyBusybox = (image: string) => Number(/(?:^|\/)busybox:1\.(\d+)/.exec(image)?.[1] ?? 99) <= 28

/** Whether the image has BIND's nslookup, which prints the port after a `#`. */
const hasBind = (image: string) => /dnsutils|netshoot|debian|ubuntu/.test(image)

/** Models both output formats of BusyBox's networking/nslookup.c. */
const runNslookup: ShellUtility = (args, context) => {
  const { machine, io } = context
  const [host = ''] = getOperands(args)
  if (machine.waiting) return checkAvailability(context, { host })
  const { outcome, name, addresses = [] } = machine.ask({ host })
  if (outcome === 'outside') return createUnmodelledUtility('nslookup')(args, context)
  const isFound = outcome === 'answered'
  if (isLegacyBusybox(machine.image)) {
    io.out(`Server:    ${CLUSTER_DNS_IP}\nAddress 1: ${CLUSTER_DNS_IP} kube-dns.kube-system.svc.cluster.local\n\n`)
    if (isFound) {
      const numbered = addresses
        .map((address, at) => `Address ${at + 1}: ${address}${addresses.length > 1 ? '' : ` ${name}`}\n`)
        .join('')
      io.out(`Name:      ${host}\n${numbered}`)
    } else {
      io.err(`nslookup: can't resolve '${host}'\n`)
    }
    return Number(!isFound)
  }
  io.out(`Server:\t\t${CLUSTER_DNS_IP}\nAddress:\t${CLUSTER_DNS_IP}${hasBind(machine.image) ? '#' : ':'}53\n\n`)
  io.out(
    isFound
      ? `${addresses.map(address => `Name:\t${name}\nAddress: ${address}\n`).join('')}\n`
      : `** server can't find ${host}: NXDOMAIN\n\n`,
  )
  return Number(!isFound)
}

/** Only checks whether the port is open. Data transfer isn't modelled. */
const runNc: ShellUtility = (args, context) => {
  const { machine, io } = context
  const timeout = getOptionValue(args, 'w')
  const [host = '', port = ''] = getOperands(args).filter(arg => arg !== timeout)
  const question = { host, port: Number(port) }
  if (machine.waiting) return checkAvailability(context, question)
  if (!args.some(arg => /^-\w*z/.test(arg)) || !/^\d+$/.test(port)) return createUnmodelledUtility('nc')(args, context)
  const { outcome, addresses = [] } = machine.ask(question, timeout === undefined ? undefined : Number(timeout) * 1000)
  if (outcome === 'outside') return createUnmodelledUtility('nc')(args, context)
  const errors: Partial<Record<NetworkReply['outcome'], string>> = {
    'unknown host': `nc: bad address '${host}'`,
    'refused': `nc: ${host} (${addresses[0]}:${port}): Connection refused`,
    'unreachable': `nc: ${host} (${addresses[0]}:${port}): No route to host`,
    'unanswered':
      timeout === undefined ? `nc: ${host} (${addresses[0]}:${port}): Connection timed out` : 'nc: timed out',
  }
  if (outcome !== 'answered') io.err(`${errors[outcome]}\n`)
  else if (args.some(arg => /^-\w*v/.test(arg))) io.err(`${host} (${addresses[0]}:${port}) open\n`)
  return Number(outcome !== 'answered')
}

const runGetent: ShellUtility = (args, context) => {
  const { machine, io } = context
  const [, host = ''] = args
  if (machine.waiting) return checkAvailability(context, { host })
  const { outcome, name, addresses = [] } = machine.ask({ host })
  if (outcome === 'outside') return createUnmodelledUtility('getent')(args, context)
  io.out(addresses.map(address => `${address.padEnd(15)} ${name}\n`).join(''))
  return outcome === 'answered' ? 0 : 2
}

/** Only supports `dig +short NAME` with a fully qualified name, because dig ignores the search list. */
const runDig: ShellUtility = (args, context) => {
  const { machine, io } = context
  const [host = '', ...more] = args.filter(arg => !/^[+-]/.test(arg) && arg !== 'A')
  if (machine.waiting) return checkAvailability(context, { host })
  const { outcome, addresses = [] } =
    args.includes('+short') && !more.length && /\.cluster\.local\.?$/.test(host)
      ? machine.ask({ host })
      : { outcome: 'outside' as const }
  if (outcome === 'outside') return createUnmodelledUtility('dig')(args, context)
  io.out(joinLines(addresses))
  return 0
}

/** Creates a client for which only the availability of its server is modelled. */
function createUnmodelledClient(name: string): ShellUtility {
  return (args, context) => {
    const at = args.indexOf('-h') + 1
    const host = (at ? args[at] : args.find(arg => !/^(?:-|\d+$|ping$)/.test(arg)))?.replace(/^\w+:\/\//, '')
    return context.machine.waiting && host
      ? checkAvailability(context, { host })
      : createUnmodelledUtility(name)(args, context)
  }
}

export const networkTools: Readonly<Record<string, ShellUtility>> = {
  ...Object.fromEntries(
    'host ping pg_isready mysqladmin redis-cli'.split(' ').map(name => [name, createUnmodelledClient(name)]),
  ),
  curl: createHttpClient(parseCurl),
  dig: runDig,
  getent: runGetent,
  nc: runNc,
  nslookup: runNslookup,
  wget: createHttpClient(parseWget),
}
