/** Finds the line of the field that a scene's warning or error is about. */
import type { ValueNode } from '../vite/parse-literal.ts'
import { isMap, isNode, isScalar, isSeq, LineCounter, parseAllDocuments } from 'yaml'
import { removeIndent } from '#scenes/input'

/** A path such as `pod.spec.volumes[0]`, and its line. */
export type FieldLine = [path: string, line: number]

const joinPath = (path: string, key: unknown) => (path ? `${path}.${key}` : String(key))

/** The 1-based line at an offset. */
export function getLineAt(text: string, offset: number): number {
  return text.slice(0, offset).split('\n').length
}

/** Lists the fields of YAML that starts at a line. Several documents are a list, and one is also a list of one. */
export function listYamlFields(text: string, path: string, firstLine: number): FieldLine[] {
  const lineCounter = new LineCounter()
  const getLine = (node: unknown) => firstLine + lineCounter.linePos((isNode(node) && node.range?.[0]) || 0).line - 1

  function listFields(node: unknown, nodePath: string, line: number): FieldLine[] {
    const pairs = isMap(node) ? node.items : []
    const items = isSeq(node) ? node.items : []
    return [
      [nodePath, line],
      ...pairs.flatMap(({ key, value }) => listFields(value, joinPath(nodePath, key), getLine(key))),
      ...items.flatMap((item, index) => listFields(item, `${nodePath}[${index}]`, getLine(item))),
    ]
  }

  const roots = parseAllDocuments(removeIndent(text), { lineCounter })
    .map(({ contents }) => contents)
    .filter(root => root && !isScalar(root))
  return [
    ...(roots.length === 1 ? listFields(roots[0], path, firstLine) : []),
    ...roots.flatMap((root, index) => listFields(root, `${path}[${index}]`, getLine(root))),
  ]
}

interface ExpressionSource {
  /** The line on which the parsed source starts. */
  firstLine: number
  /** The values of the file's constants. */
  constants?: ReadonlyMap<string, ValueNode>
}

/** Lists the fields of a JavaScript value, including those of the YAML in its template literals. */
export function listExpressionFields(node: ValueNode | null, path: string, source: ExpressionSource): FieldLine[] {
  const getLine = ({ loc }: ValueNode) => source.firstLine + loc!.start.line - 1
  const listMember = (start: ValueNode, value: ValueNode, memberPath: string): FieldLine[] => [
    [memberPath, getLine(start)],
    ...listExpressionFields(value, memberPath, source),
  ]

  switch (node?.type) {
    case 'ObjectExpression':
      return node.properties.flatMap(member => {
        if (member.type !== 'ObjectProperty') return []
        const { key, value } = member
        return listMember(key, value, joinPath(path, 'name' in key ? key.name : 'value' in key && key.value))
      })
    case 'ArrayExpression':
      return node.elements.flatMap((item, index) => (item ? listMember(item, item, `${path}[${index}]`) : []))
    case 'TemplateLiteral':
      return listYamlFields(node.quasis[0]!.value.raw, path, getLine(node))
    case 'Identifier':
      return listExpressionFields(source.constants?.get(node.name) ?? null, path, source)
    case 'TSAsExpression':
    case 'TSSatisfiesExpression':
      return listExpressionFields(node.expression, path, source)
    default:
      return []
  }
}

/** Returns the line of the innermost field on the path that a message starts with. */
export function findFieldLine(fields: readonly FieldLine[], message: string): number | undefined {
  const isOnPath = ([path]: FieldLine) => message.startsWith(path) && /[.[:]/.test(message.charAt(path.length))
  return fields.filter(isOnPath).toSorted(([a], [b]) => b.length - a.length)[0]?.[1]
}
