/** What a diagram's drawing depends on besides its source. It travels as a last comment, so caches include it. */
export interface DiagramContext {
  isOutline?: true
  /** The height in px that other blocks leave on its slide. */
  maxHeight?: number
  /** The sources of the consecutive diagrams that repeat one picture, including this one. */
  series?: string[]
}

const MARKER = '\n%% podium-context '

export function appendDiagramContext(source: string, context: DiagramContext): string {
  const json = JSON.stringify(context)
  return json === '{}' ? source : source + MARKER + encodeURIComponent(json)
}

export function splitDiagramContext(text: string): DiagramContext & { source: string } {
  const at = text.lastIndexOf(`${MARKER}%7B`)
  if (at < 0) return { source: text }
  return { ...JSON.parse(decodeURIComponent(text.slice(at + MARKER.length))), source: text.slice(0, at) }
}

/** Bounds the work for each diagram, which lays out its whole series. */
const MAX_SERIES_LENGTH = 8

const RE_LABEL = /"[^"\n]*"|[[({][^\])}"\n]*[\])}]/g
const RE_WITHOUT_NODES =
  /^[ \t]*(?:%%|class |acc(?:Title|Descr)\b).*|:::[\w-]+|\|[^|\n]*\||: .*|(?:--|==|-\.) [^\n>]*?(?:--|==|\.-)/gm

function summarize(source: string): { head: string; ids: Set<string>; words: Set<string> } {
  const listWords = (text: string): Set<string> => new Set(text.match(/[\p{L}\p{N}_]+/gu))
  const body = source
    .replace(RE_LABEL, '')
    .replace(RE_WITHOUT_NODES, '')
    .replace(/(?<=[-=])[xo]\b|(?<=\]):\d+/g, '')
  const [head = ''] = /^\s*(?:block\S*(?:\s+columns \d+)?|(?:flowchart|graph) \w+|stateDiagram\S*)/.exec(body) ?? []
  const labels = source
    .match(RE_LABEL)
    ?.join(' ')
    .replace(/<br ?\/?>/g, ' ')
  return { head: head.trim(), ids: listWords(body.slice(head.length)), words: listWords(labels ?? body) }
}

/** Grids repeat a picture if half of their cells do. Flowcharts need the same IDs, and half of the same words. */
function isRepeated(before: string, after: string): boolean {
  const [a, b] = [summarize(before), summarize(after)]
  const getShare = (key: 'ids' | 'words'): number =>
    [...a[key]].filter(name => b[key].has(name)).length / Math.max(a[key].size, b[key].size)
  if (a.head === '' || a.head !== b.head) return false
  return a.head.startsWith('block') ? getShare('ids') >= 0.5 : getShare('ids') === 1 && getShare('words') >= 0.3
}

/** Returns the series of each diagram, or undefined if it stands alone. */
export function findDiagramSeries(sources: string[]): (string[] | undefined)[] {
  const runs: string[][] = []
  for (const source of sources) {
    const run = runs.at(-1)
    if (run && run.length < MAX_SERIES_LENGTH && isRepeated(run.at(-1)!, source)) run.push(source)
    else runs.push([source])
  }
  return runs.flatMap(run => run.map(() => (run.length > 1 ? run : undefined)))
}
