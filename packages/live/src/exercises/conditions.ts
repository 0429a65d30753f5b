/**
 * Checks whether an exercise is solved by querying the cluster's objects, regardless of how they were changed.
 * Each line is one condition, in kubectl-like syntax:
 *
 *     deployment/web status.availableReplicas=5      the object exists and has this value
 *     3 pods -l app=web ready                        exactly 3; `3+`: at least 3; `no`: none; default: at least 1
 *     no pods spec.nodeName=node-4 -n shop           in a namespace other than `default`
 *     node/node-2 !ready                             `ready` checks the object or its pods; `!` negates
 *     job/one status.conditions.Complete.status=True array items are selected by name, type or index
 *     pod/helper !metadata.ownerReferences           a bare path checks that the field exists
 *     node/node-4 spec.taints.*.effect=NoExecute     `*` matches if any item does
 *     curl shop reaches 2 pods -l app=shop           every request succeeds, and only these pods respond
 *
 * The operators are `=`, `!=`, `>=`, `<=` and `~=` (regular expression). Combine conditions with `and` and `or`.
 * Escape a dot in a key with a backslash, as in kubectl's JSONPath.
 */
import type { ResourceType } from '#cluster/apiserver'
import type { Simulation } from '#cluster/simulation'
import { closestMatch } from 'leven'
import { resourceTypes } from '#cluster/apiserver'
import { compareQuantities, parseQuantity, QuantityError } from '#cluster/quantity'
import { list } from '#cluster/simulation'
import { ExerciseError } from '#compiler/exercises'
import { runCurl } from '../curl.ts'

interface ObjectLike {
  kind?: string
  metadata: { name: string; namespace?: string; labels?: Readonly<Record<string, string>> }
}
type Predicate = (object: ObjectLike) => boolean
type Condition = (cluster: Simulation) => boolean
interface ObjectQuery {
  find: (cluster: Simulation) => ObjectLike[]
  acceptsCount: (count: number) => boolean
}

function getChildren(value: unknown, step: string): unknown[] {
  if (typeof value !== 'object' || value === null) return [undefined]
  if (step === '*') return Object.values(value)
  if (Array.isArray(value))
    return [value.find((each, index) => each?.name === step || each?.type === step || String(index) === step)]
  return [Object.hasOwn(value, step) ? (value as Record<string, unknown>)[step] : undefined]
}

/** Returns the values at a path. There is exactly one, unless the path contains `*`. */
export function getValues(object: unknown, path: string): unknown[] {
  const steps = path.split(/(?<!\\)\./).map(step => step.replaceAll('\\.', '.'))
  return steps.reduce<unknown[]>((values, step) => values.flatMap(value => getChildren(value, step)), [object])
}

const getPath = (object: unknown, path: string): unknown => getValues(object, path)[0]

/** A workload is ready when all its desired pods are ready and up to date; other objects use their own conditions. */
function isReady(object: ObjectLike): boolean {
  const [spec, status] = [getPath(object, 'spec'), getPath(object, 'status')] as Record<string, unknown>[]
  if (object.kind === 'Job') return getPath(object, 'status.conditions.Complete.status') === 'True'
  if (object.kind === 'DaemonSet') return Number(status?.numberReady ?? 0) === Number(status?.desiredNumberScheduled)
  if (spec?.replicas !== undefined) {
    const isUpdated = object.kind !== 'Deployment' || Number(status?.updatedReplicas ?? 0) === Number(spec.replicas)
    return isUpdated && Number(status?.readyReplicas ?? 0) === Number(spec.replicas)
  }
  return getPath(object, 'status.conditions.Ready.status') === 'True'
}

/** Returns -1, 0 or 1, or NaN if either value isn't a number or a quantity such as 500m. */
function compare(a: unknown, b: string): number {
  try {
    return compareQuantities(parseQuantity(String(a ?? 0)), parseQuantity(b))
  } catch (error) {
    if (!(error instanceof QuantityError)) throw error
    return Number.NaN
  }
}

function parsePattern(source: string): RegExp {
  try {
    return new RegExp(source)
  } catch {
    throw new ExerciseError(`solved: "${source}" is not a valid regular expression`, 'solved')
  }
}

function createMatcher(operator: string | undefined, expected: string): (value: unknown) => boolean {
  switch (operator) {
    case '=':
      return value => String(value) === expected
    case '!=':
      return value => String(value) !== expected
    case '>=':
      return value => compare(value, expected) >= 0
    case '<=':
      return value => compare(value, expected) <= 0
    case '~=': {
      const pattern = parsePattern(expected)
      return value => value !== undefined && pattern.test(String(value))
    }
    default:
      return value => value !== undefined
  }
}

/** Parses one term of a condition, and throws if it is invalid. */
function parsePredicate(token: string): Predicate {
  const [, not, path, operator, rawValue = ''] = /^(!?)((?:[\w/*-]|\\?\.)+)(?:(!=|>=|<=|~=|=)(.*))?$/.exec(token) ?? []
  if (!path) {
    throw new ExerciseError(
      `solved: invalid condition "${token}". Use ready, or a field path and its value, such as status.readyReplicas=3`,
      'solved',
    )
  }
  if (!operator && path !== 'ready' && !path.includes('.')) {
    throw new ExerciseError(
      `solved: unknown field "${token}". Use ready, or a field path such as metadata.labels.${path}`,
      'solved',
    )
  }
  const expected = rawValue.replace(/^"(.*)"$/, '$1')
  const matches = createMatcher(operator, expected)
  const test: Predicate = !operator && path === 'ready' ? isReady : object => getValues(object, path).some(matches)
  return not ? object => !test(object) : test
}

function resolveResourceType(token: string): ResourceType {
  const getNames = ({ resource, kind, shortNames = [] }: ResourceType) => [resource, kind.toLowerCase(), ...shortNames]
  const found = resourceTypes.find(type => getNames(type).includes(token.toLowerCase()))
  if (!found) {
    const suggestion = closestMatch(token, resourceTypes.flatMap(getNames), { maxDistance: 2 })
    throw new ExerciseError(
      `solved: unknown resource type "${token}". ` +
        `${suggestion ? `Did you mean "${suggestion}"?` : 'Start with a kind, such as 2 pods or deployment/web'}`,
      'solved',
    )
  }
  return found
}

/** Parses a `-l` selector: `app=web`, `app!=web`, `app`, `!app`. */
function parseLabelSelector(selector: string): Predicate {
  return ({ metadata: { labels = {} } }) =>
    selector.split(',').every(requirement => {
      const [, not, key = '', operator, value] = /^(!?)([^!=]+)(?:(!=|==?)(.*))?$/.exec(requirement) ?? []
      const matches = operator ? labels[key] === value : Object.hasOwn(labels, key)
      return matches !== Boolean(not || operator === '!=')
    })
}

const tokenize = (line: string): string[] => line.match(/(?:[^\s"]|"[^"]*")+/g) ?? []

const RE_FLAG = /^(?:-n|-l|--namespace|--selector)$/

/** Parses `[COUNT] KIND[/NAME] [TERM...]`. */
function parseQuery([...tokens]: readonly string[]): ObjectQuery {
  const source = tokens.join(' ')
  const count = /^(?:no|\d+\+?)$/.test(tokens[0] ?? '') ? tokens.shift() : undefined
  const target = tokens.shift() ?? ''
  const [kind = '', name, ...more] = target.split('/')
  if (more.length || name === '')
    throw new ExerciseError(
      `solved: invalid object "${target}". Use a kind and a name, such as deployment/web`,
      'solved',
    )
  const type = resolveResourceType(kind)
  let namespace = 'default'
  const tests: Predicate[] = name ? [({ metadata }) => metadata.name === name] : []
  for (let token = tokens.shift(); token; token = tokens.shift()) {
    const flag = RE_FLAG.test(token) ? token.replace('--', '-')[1]!.replace('s', 'l') : ''
    const value = flag && tokens.shift()
    if (flag && !value) throw new ExerciseError(`solved: missing value after ${token} in "${source}"`, 'solved')
    if (flag === 'n') namespace = value!
    else tests.push(flag ? parseLabelSelector(value!) : parsePredicate(token))
  }
  const number = Number.parseInt(count ?? '1')
  return {
    find: cluster =>
      (list(cluster, type.resource) as unknown as ObjectLike[]).filter(
        object => (!type.namespaced || object.metadata.namespace === namespace) && tests.every(test => test(object)),
      ),
    acceptsCount: found =>
      count === 'no' ? found === 0 : !count || count.endsWith('+') ? found >= number : found === number,
  }
}

/** Evenly spaced samples, enough to hit every endpoint of a Service with a few dozen pods. */
const REQUEST_SAMPLES = Array.from({ length: 64 }, (_, index) => (index + 0.5) / 64)

/** Parses the words after `curl`: `URL [reaches QUERY]`. */
function parseTrafficCondition([url, keyword, ...rest]: readonly string[]): Condition {
  if (!url || (keyword !== undefined && (keyword !== 'reaches' || rest.length === 0)))
    throw new ExerciseError('solved: write "curl shop" or "curl shop reaches 2 pods -l app=shop"', 'solved')
  const query = keyword ? parseQuery(rest) : undefined
  return cluster => {
    const reached = new Set<string | undefined>()
    for (const chance of REQUEST_SAMPLES) {
      const { isError, pod } = runCurl(cluster, ['--fail', url], chance)
      if (isError) return false
      reached.add(pod)
    }
    if (!query) return true
    const matching = query.find(cluster).filter(({ metadata }) => reached.has(`${metadata.namespace}/${metadata.name}`))
    return query.acceptsCount(matching.length) && (rest[0] === 'no' || matching.length === reached.size)
  }
}

function parseClause(tokens: readonly string[]): Condition {
  if (tokens[0] === 'curl') return parseTrafficCondition(tokens.slice(1))
  const { find, acceptsCount } = parseQuery(tokens)
  return cluster => acceptsCount(find(cluster).length)
}

/** Splits at a keyword, except where it is the value of a flag. */
function splitAtKeyword(tokens: readonly string[], keyword: string): string[][] {
  const groups: string[][] = [[]]
  for (const [index, token] of tokens.entries()) {
    if (token === keyword && !RE_FLAG.test(tokens[index - 1] ?? '')) groups.push([])
    else groups.at(-1)!.push(token)
  }
  return groups
}

const conditionCache = new Map<string, Condition>()

/** Parses a condition. Throws an error that shows the correct syntax if it is invalid. */
export function parseCondition(line: string): Condition {
  const cached = conditionCache.get(line)
  if (cached) return cached
  const alternatives = splitAtKeyword(tokenize(line), 'or').map(tokens =>
    splitAtKeyword(tokens, 'and').map(parseClause),
  )
  const condition: Condition = cluster => alternatives.some(clauses => clauses.every(holds => holds(cluster)))
  conditionCache.set(line, condition)
  return condition
}

/** Returns the objects that a line such as `pods -l app=shop` selects, and throws if it is invalid. */
export function findObjects(cluster: Simulation, line: string): ObjectLike[] {
  return parseQuery(tokenize(line)).find(cluster)
}

/** Returns the conditions that don't hold yet, and throws if one is invalid. */
export function getUnmetConditions(cluster: Simulation, conditions: readonly string[]): string[] {
  return conditions.filter(line => !parseCondition(line)(cluster))
}

export const isSolved = (cluster: Simulation, conditions: readonly string[]) =>
  getUnmetConditions(cluster, conditions).length === 0
