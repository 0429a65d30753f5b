import type { babelParse, parse } from 'vue/compiler-sfc'
import { createRequire } from 'node:module'

type Statement = ReturnType<typeof babelParse>['program']['body'][number]
type Expression = Extract<Statement, { type: 'ExpressionStatement' }>['expression']
type ObjectMember = Extract<Expression, { type: 'ObjectExpression' }>['properties'][number]
export type ValueNode = ObjectMember | Extract<ObjectMember, { type: 'ObjectProperty' }>['key' | 'value']

const require = createRequire(import.meta.url)

/** Stands for a value that is known only at run time. */
export const DYNAMIC = Symbol('dynamic')

function evaluateObject(members: ObjectMember[]): unknown {
  const entries: [string, unknown][] = []
  for (const member of members) {
    if (member.type !== 'ObjectProperty') return DYNAMIC
    const key = member.key.type === 'Identifier' && !member.computed ? member.key.name : evaluate(member.key)
    const value = evaluate(member.value)
    if (key === DYNAMIC || value === DYNAMIC) return DYNAMIC
    entries.push([String(key), value])
  }
  return Object.fromEntries(entries)
}

function evaluate(node: ValueNode | null): unknown {
  switch (node?.type) {
    case 'StringLiteral':
    case 'NumericLiteral':
    case 'BooleanLiteral':
      return node.value
    case 'NullLiteral':
      return null
    case 'Identifier':
      return node.name === 'undefined' ? undefined : DYNAMIC
    case 'TemplateLiteral':
      return node.expressions.length === 0 ? node.quasis[0]!.value.cooked : DYNAMIC
    case 'UnaryExpression':
      if (node.argument.type !== 'NumericLiteral' || !['+', '-'].includes(node.operator)) return DYNAMIC
      return node.operator === '-' ? -node.argument.value : node.argument.value
    case 'ArrayExpression': {
      const items = node.elements.map(evaluate)
      return items.includes(DYNAMIC) ? DYNAMIC : items
    }
    case 'ObjectExpression':
      return evaluateObject(node.properties)
    default:
      return DYNAMIC
  }
}

/** Loaded on demand: generated slides have only JSON, and their export doesn't need Vue's compiler. */
export function loadVueCompiler(): { babelParse: typeof babelParse; parse: typeof parse } {
  return require('vue/compiler-sfc')
}

export function parseExpression(source: string): Expression | null {
  const compiler = loadVueCompiler()
  try {
    const [statement] = compiler.babelParse(`(${source}\n)`).program.body
    return statement?.type === 'ExpressionStatement' ? statement.expression : null
  } catch {
    // Vue reports syntax errors when it compiles the slide.
    return null
  }
}

/** Returns the value of a JavaScript literal such as `{ cpu: 4 }`, or `DYNAMIC` for any other expression. Runs no code. */
export function parseLiteral(source: string): unknown {
  try {
    return JSON.parse(source)
  } catch {
    return evaluate(parseExpression(source))
  }
}
