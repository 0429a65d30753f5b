import type { DeckEntry } from '#compiler/config'
import type { ValueNode } from '../vite/parse-literal.ts'
import type { FieldLine } from './field-lines.ts'
import { readFileSync } from 'node:fs'
import { resolveProjectPath } from '#base/paths'
import { findProjectConfig } from '#cli/project'
import { listExpressionFields } from './field-lines.ts'

function hasOutput(node: ValueNode, output: string): boolean {
  return (
    node.type === 'ObjectExpression' &&
    node.properties.some(member => 'value' in member && 'value' in member.value && member.value.value === output)
  )
}

/** Lists the fields of a slide's `props` and `input`, as far as deck.config.ts has them as literals or constants. */
export async function listConfigFields({ output }: DeckEntry, key: string): Promise<FieldLine[]> {
  const { babelParse, walk } = await import('vue/compiler-sfc')
  const code = readFileSync(findProjectConfig() ?? resolveProjectPath('deck.config.ts'), 'utf8')
  const { program } = babelParse(code, { sourceType: 'module', plugins: ['typescript'], errorRecovery: true })

  const constants = new Map<string, ValueNode>()
  for (const statement of program.body) {
    for (const { id, init } of statement.type === 'VariableDeclaration' ? statement.declarations : [])
      if (id.type === 'Identifier' && init) constants.set(id.name, init)
  }

  let deck: ValueNode | null = null
  walk(program, { enter: (node: ValueNode) => void (hasOutput(node, output) && (deck = node)) })

  const prefixes = [`slides.${key}.props.`, `slides.${key}.input.`]
  return listExpressionFields(deck, '', { firstLine: 1, constants }).flatMap(([path, line]): FieldLine[] => {
    const prefix = prefixes.find(candidate => path.startsWith(candidate))
    return prefix ? [[path.slice(prefix.length), line]] : []
  })
}
