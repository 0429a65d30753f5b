import type { EtcdServer, ResponseOp } from '#cluster/etcd'
import type { EtcdAction } from '../recording-types.ts'
import type { GrantedLease } from './lease-names.ts'
import type { EtcdctlArguments } from './parse-arguments.ts'
import { renewLease, serveCompaction, serveLeaseGrant, serveLeaseRevoke, serveTxn } from '#cluster/etcd'
import { decodeKeyValue } from '../byte-strings.ts'
import { createLeaseId, formatLeaseId, resolveLeaseId } from './lease-names.ts'
import { parseInteger, rejectCommand } from './parse-arguments.ts'
import { parseOperation } from './parse-operation.ts'
import { parseTxn } from './parse-txn.ts'

export interface EtcdSession {
  server: EtcdServer
  leases: GrantedLease[]
  /** In ms. */
  now: number
}

interface EtcdctlResult {
  action: EtcdAction
  /** What it prints, which a shell variable can capture. */
  output: string
}

function formatResponse({ put, deleteRange, range }: ResponseOp, { flags }: EtcdctlArguments): string {
  const status = put ? 'OK\n' : deleteRange ? `${deleteRange.deleted}\n` : ''
  const pairs = range?.kvs ?? deleteRange?.prevKvs ?? (put?.prevKv ? [put.prevKv] : [])
  const lines = pairs.map(decodeKeyValue).map(({ key, value }) => {
    const valueLine = flags.has('keys-only') ? '\n' : `${value}\n`
    return flags.has('print-value-only') ? valueLine : `${key}\n${valueLine}`
  })

  return status + lines.join('')
}

/** @throws SceneInputError, or EtcdError if etcd refuses the request */
export function runEtcdctl(
  { server, leases, now }: EtcdSession,
  args: EtcdctlArguments,
  { input, mustFail }: { input?: string; mustFail: boolean },
): EtcdctlResult {
  const [operand = ''] = args.operands
  const resolveLease = (text: string) => resolveLeaseId(leases, text, !mustFail)

  switch (args.command) {
    case 'put':
    case 'del':
    case 'get': {
      const operation = parseOperation(args, resolveLease, input)
      const response = serveTxn(server, { success: [operation] }).responses[0]!
      const found = response.range?.kvs.map(decodeKeyValue) ?? []
      const isKeysOnly = args.flags.has('keys-only')
      const action = { type: args.command, key: operand, found, isKeysOnly, atRevision: operation.range?.revision }
      return { action, output: formatResponse(response, args) }
    }

    case 'txn': {
      const { request, comparisons } = parseTxn(input ?? '', resolveLease)
      const { succeeded, responses } = serveTxn(server, request)
      const output = [
        succeeded ? 'SUCCESS\n' : 'FAILURE\n',
        ...responses.map(response => formatResponse(response, args)),
      ].join('\n')
      return { action: { type: 'txn', succeeded, comparisons }, output }
    }

    case 'compaction': {
      const revision = parseInteger(operand)
      serveCompaction(server, { revision })
      return { action: { type: 'compact', revision }, output: `compacted revision ${revision}\n` }
    }

    case 'lease grant': {
      const { id, ttl } = serveLeaseGrant(server, { id: createLeaseId(leases), ttl: parseInteger(operand) }, now)
      leases.push({ id })
      const output = `lease ${formatLeaseId(id)} granted with TTL(${ttl}s)\n`
      return { action: { type: 'grant', lease: id, seconds: ttl }, output }
    }

    case 'lease keep-alive': {
      if (!args.flags.has('once')) rejectCommand('"lease keep-alive" never ends. Add --once')
      const { id, ttl } = renewLease(server.store, resolveLease(operand), now)
      const output = `lease ${operand} keepalived with TTL(${ttl})\n`
      return { action: { type: 'keep-alive', lease: id, seconds: ttl }, output }
    }

    case 'lease revoke': {
      const id = resolveLease(operand)
      serveLeaseRevoke(server, { id })
      return { action: { type: 'revoke', lease: id }, output: `lease ${operand} revoked\n` }
    }
  }
}
