/** The terminal's command `load web 3`, which gives a Deployment's Ready pods three CPUs of work to share. */
import type { CpuLoad, Simulation } from '#cluster/simulation'
import { list, listLoads } from '#cluster/simulation'

const MAX_CPUS = 1000

const RE_DEPLOYMENT_PREFIX = /^(?:deploy|deployments?)(?:\.apps)?\//
const RE_CPUS = /^(?:\d+m|\d+|\d*\.\d{1,3})$/

/** Returns the load that the arguments ask for, or an error message. */
export function parseLoad(cluster: Simulation, namespace: string, args: readonly string[]): CpuLoad | string {
  const [target, cpus, ...extra] = args
  if (!target || !cpus || extra.length > 0) return 'usage: load DEPLOYMENT CPUS, such as load web 3 or load web 500m'

  const milliCpu = Math.round(Number.parseFloat(cpus) * (cpus.endsWith('m') ? 1 : 1000))
  if (!RE_CPUS.test(cpus) || milliCpu > MAX_CPUS * 1000)
    return `load: "${cpus}" is not a number of CPUs from 0 to ${MAX_CPUS}, such as 3, 0.5 or 500m`

  const name = target.replace(RE_DEPLOYMENT_PREFIX, '')
  if (name.includes('/')) return `not modelled: load on ${target}. Name a Deployment`

  // The load of a deleted Deployment can still be changed.
  const known = [...list(cluster, 'deployments').map(({ metadata }) => metadata), ...listLoads(cluster)]
  if (!known.some(each => each.namespace === namespace && each.name === name))
    return `load: there is no Deployment "${name}" in the namespace ${namespace}`

  return { namespace, name, milliCpu }
}
