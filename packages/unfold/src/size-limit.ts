import { getDiagramBody, getDiagramType } from './diagram-type.ts'

/** Far more than a slide can show. Larger diagrams take minutes or gigabytes to draw. */
const LIMITS = { characters: 40_000, lines: 500, nodes: 150, arrows: 250, cells: 1000 } as const
/** A packet counts in bytes, because a single key or signature can have thousands of bits. */
const BITS_PER_CELL = 8

type Unit = keyof typeof LIMITS
type Counts = Partial<Record<Unit, number>>

const RE_TEXT = /"[^"]*"|%%.*|[&#]\w+;|^[ \t]*(?:title|accTitle|accDescr|style|classDef)\b.*/gm
const RE_STATEMENT = /[^\s;][^\n;]*/g
const RE_COLUMNS = /\bcolumns\s+(\d+)/g
const RE_SPAN = /:(\d+)/g
const RE_LAST_BIT = /\b(\d+)[ \t]*:/g
const RE_BIT_COUNT = /\+[ \t]*(\d+)/g
const RE_LIMIT_MESSAGE = /this diagram is over the limit of (\d+) (\w+)\. Split it/

/** In a grid or a packet, one number can stand for millions of cells. */
function countDeclaredCells(type: string, syntax: string): number {
  const listNumbers = (pattern: RegExp): number[] => Array.from(syntax.matchAll(pattern), match => Number(match[1]))
  const sumNumbers = (pattern: RegExp): number => listNumbers(pattern).reduce((sum, number) => sum + number, 0)

  if (type === 'block') return Math.max(sumNumbers(RE_SPAN), ...listNumbers(RE_COLUMNS))
  if (type === 'packet') return Math.max(sumNumbers(RE_BIT_COUNT), ...listNumbers(RE_LAST_BIT)) / BITS_PER_CELL
  return 0
}

function countInSource(code: string): Counts {
  const syntax = getDiagramBody(code).replace(RE_TEXT, '""')
  return { lines: syntax.match(RE_STATEMENT)?.length, cells: countDeclaredCells(getDiagramType(code), syntax) }
}

/** Only the parser knows how much a line such as `a & b --> c & d` draws. */
async function countParsed(mermaid: any, code: string): Promise<Counts> {
  try {
    // Registers the diagram types, in case nothing was rendered yet.
    await mermaid.parse('', { suppressErrors: true })
    const { db, type } = await mermaid.mermaidAPI.getDiagramFromText(getDiagramBody(code))

    if (type === 'sequence') return { nodes: db.getActors().size }
    // The grid itself is a block too.
    if (type === 'block') return { cells: db.getBlocksFlat().length - 1, arrows: db.getEdges().length }
    if (type === 'architecture') return { nodes: db.getNodes().length, arrows: db.getEdges().length }

    const graph = db.getData?.()
    return { nodes: graph?.nodes?.length, arrows: graph?.edges?.length }
  } catch (error) {
    // The parser stops at a limit of its own. Any other error is reported when the diagram is drawn.
    return String(error).includes('Edge limit exceeded') ? { arrows: Infinity } : {}
  }
}

function assertCounts(counts: Counts): void {
  const unit = (Object.keys(LIMITS) as Unit[]).find(name => (counts[name] ?? 0) > LIMITS[name])
  if (unit) throw new Error(`this diagram is over the limit of ${LIMITS[unit]} ${unit}. Split it`)
}

/**
 * Checks a diagram's size without laying it out. Each step bounds the work of the next.
 * @param mermaid Mermaid's default export
 * @param code Mermaid source
 * @throws Error that names the limit
 */
export async function assertDiagramSize(mermaid: any, code: string): Promise<void> {
  assertCounts({ characters: code.length })
  assertCounts(countInSource(code))
  assertCounts(await countParsed(mermaid, code))
}

/** Recognises the error of `assertDiagramSize` by its text, which is all that leaves a page or a frame. */
export function parseSizeError(text: string): { message: string; limit: number; unit: Unit } | undefined {
  const match = RE_LIMIT_MESSAGE.exec(text)
  return match ? { message: match[0], limit: Number(match[1]), unit: match[2] as Unit } : undefined
}
