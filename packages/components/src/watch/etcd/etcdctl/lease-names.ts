/** A slide can't know the ID that a lease will get, so it uses a shell variable or an ID from another etcd. */
import { rejectCommand } from './parse-arguments.ts'

export interface GrantedLease {
  /** The store's ID, in decimal. */
  id: string
  /** The ID by which a command has referred to it, in decimal. */
  usedId?: string
  variable?: string
  /** A pasted ID could have meant this lease, but went to an older one. */
  isSkipped?: boolean
}

const FIRST_ID = 0x1ea5_e000_0000_0001n
const RE_ID = /^[\da-f]{1,16}$/i

export const formatLeaseId = (id: string): string => BigInt(id).toString(16).padStart(16, '0')

export const createLeaseId = (leases: readonly GrantedLease[]): string => String(FIRST_ID + BigInt(leases.length))

export const isUnnamed = ({ usedId, variable }: GrantedLease): boolean => !usedId && !variable

/** If `mayBind` is set, an unknown ID stands for the oldest lease that has no name yet. */
export function resolveLeaseId(leases: readonly GrantedLease[], text: string, mayBind: boolean): string {
  if (!RE_ID.test(text)) {
    const fix = `Use a hexadecimal one, or $ID after ID=$(etcdctl lease grant 60 | cut -d' ' -f2)`
    rejectCommand(`${JSON.stringify(text)} is not a lease ID. ${fix}`)
  }

  const id = String(BigInt(`0x${text}`))
  const known = leases.filter(granted => granted.id === id || granted.usedId === id)
  const [lease, ...others] = known.length === 0 && mayBind && id !== '0' ? leases.filter(isUnnamed) : known
  if (!lease) return id

  for (const other of others) other.isSkipped = true
  lease.usedId = id
  return lease.id
}

export function assignLeaseVariables(leases: readonly GrantedLease[], variables: Record<string, string>): void {
  for (const lease of leases) {
    const id = formatLeaseId(lease.usedId ?? lease.id)
    lease.variable ??= Object.keys(variables).find(name => variables[name] === id)
  }
}

export function getLeaseName({ id, usedId = id, variable }: GrantedLease): string {
  if (variable) return `$${variable}`

  const digits = BigInt(usedId).toString(16)
  return digits.length > 8 ? `…${digits.slice(-4)}` : digits
}
