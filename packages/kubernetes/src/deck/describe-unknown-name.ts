import { closestMatch } from 'leven'

export function describeUnknownName(kind: 'scene' | 'exercise', name: string, names: string[]): string {
  const closest = closestMatch(name, names, { maxDistance: 4 })
  const fix = closest ? `Did you mean "${closest}"?` : `Use one of: ${names.join(', ')}`
  return `unknown ${kind} "${name}". ${fix}`
}
