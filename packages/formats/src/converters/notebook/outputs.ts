import type { ImageFiles } from '../image-files.ts'
import type { WarningSink } from '../types.ts'
import type { FrameContext } from './data-frames.ts'
import type { MimeBundle, NotebookOutput } from './schema.ts'
import { strToU8 } from 'fflate'
import { RE_EMBEDDED_IMAGE, renderFormula } from '#compiler/source'
import { serializeImported } from '../serialize-markdown.ts'
import { convertDataFrames } from './data-frames.ts'
import { multilineSchema } from './schema.ts'
import { renderTerminalText } from './terminal-text.ts'

export interface ConvertedOutput {
  kind: 'text' | 'image' | 'markdown'
  content: string
}

interface OutputContext extends FrameContext {
  images: ImageFiles
}

const IMAGE_TYPES = {
  'image/png': 'png',
  'image/jpeg': 'jpeg',
  'image/gif': 'gif',
  'image/webp': 'webp',
  'image/svg+xml': 'svg',
}
/** What a plotting call returns, such as `[<matplotlib.lines.Line2D at 0x7f>]`. */
const RE_PLOT_OBJECT = /^[[(]?(?:<(?:matplotlib|Axes|Figure|BarContainer|seaborn)|Text\()/
/** The text of a result that has no notation, such as a figure or an image. Its LaTeX is at most a caption. */
const RE_OPAQUE_OBJECT = /^(?:[[(]?<(?!IPython\.core\.display\.(?:Math|Latex) )[a-z]|Graphics|Plot\b)/i
/** One formula in dollars, in brackets, or in an environment. */
const RE_FORMULA = /^(?:\$\$?([^$]+)\$\$?|\\\[([^$]+)\\\]|(\\begin\{(?:equation|align|gather|eqnarray)[^$]+))$/
const RE_INTERACTIVE = /^application\/(?:vnd\.|javascript|pdf)|^text\/html/
/** Of text output. More wouldn't fit below a short cell. */
const MAX_ROWS = 12
const LAST_ROWS = 3
/** In characters. A longer line wraps. */
const ROW_LENGTH = 95

const readText = (bundle: MimeBundle, type: string) => multilineSchema.safeParse(bundle[type]).data

/** Stores the image of a bundle, if it has one, and returns its URL. */
export function storeImage(bundle: MimeBundle, images: ImageFiles): string | undefined {
  for (const [type, extension] of Object.entries(IMAGE_TYPES)) {
    const content = readText(bundle, type)
    if (!content) continue
    const isSource = extension === 'svg' && content.includes('<')
    return images.add(isSource ? strToU8(content) : strToU8(atob(content), true), extension)
  }
  return undefined
}

const countRows = (line: string) => Math.max(Math.ceil(line.length / ROW_LENGTH), 1)

/** Takes lines while they fit in a number of rows. */
function takeLines(lines: string[], rows: number): string[] {
  const end = lines.findIndex(line => (rows -= countRows(line)) < 0)
  return end < 0 ? lines : lines.slice(0, end)
}

/** Keeps the start and the end of a long log. */
function shortenLog(text: string, warnings: WarningSink): string {
  const lines = text.split('\n')
  if (takeLines(lines, MAX_ROWS).length === lines.length) return text
  warnings.add('shortened-output')
  const firstRows = MAX_ROWS - LAST_ROWS - 1
  const [start, end] = [takeLines(lines, firstRows), takeLines(lines.toReversed(), LAST_ROWS).toReversed()]
  const [first, last] = [Array.from(text.slice(0, 1000)), Array.from(text.slice(-1000))]
  return [
    start.length > 0 ? start.join('\n') : first.slice(0, (firstRows - 1) * ROW_LENGTH).join(''),
    '…',
    end.length > 0 ? end.join('\n') : last.slice((1 - LAST_ROWS) * ROW_LENGTH).join(''),
  ].join('\n')
}

function convertText(content: string, warnings: WarningSink): ConvertedOutput[] {
  const visible = renderTerminalText(content).trimEnd()
  if (visible === '') return []

  const value = shortenLog(visible, warnings)
  return [{ kind: 'text', content: serializeImported([{ type: 'code', lang: 'text', meta: 'output', value }]) }]
}

/** Returns a result's LaTeX as a display formula, if it is one that KaTeX can draw in full. */
function convertFormula(bundle: MimeBundle): string | undefined {
  const match = RE_FORMULA.exec(readText(bundle, 'text/latex')?.trim() ?? '')
  if (!match) return undefined

  const tex = match
    .slice(1)
    .join('')
    .replace(/^\\displaystyle\s/, '')
    .trim()
  const rendered = renderFormula({ tex, source: tex, isDisplay: true }, new Map())
  return rendered?.guesses.length === 0 ? `$$${tex}$$` : undefined
}

function convertBundle(bundle: MimeBundle, context: OutputContext): ConvertedOutput[] {
  const { images, warnings } = context
  const toImages = (urls: (string | undefined)[]) =>
    urls.flatMap((url): ConvertedOutput[] => (url ? [{ kind: 'image', content: `![](${url})` }] : []))
  const text = readText(bundle, 'text/plain') ?? ''
  const html = readText(bundle, 'text/html') ?? ''
  const formula = convertFormula(bundle)
  // SymPy also saves a small picture of each formula.
  const own = formula && !RE_OPAQUE_OBJECT.test(text) ? [] : toImages([storeImage(bundle, images)])
  if (own.length > 0) return own

  const embedded = toImages(
    Array.from(html.matchAll(RE_EMBEDDED_IMAGE), ([, type, data]) => storeImage({ [`image/${type}`]: data }, images)),
  )
  const tables = /<table\b/i.test(html) && convertDataFrames(html.replace(RE_EMBEDDED_IMAGE, ''), context)
  if (tables || embedded.length > 0) return tables ? [{ kind: 'markdown', content: tables }, ...embedded] : embedded

  const markdown = formula ?? readText(bundle, 'text/markdown') ?? readText(bundle, 'text/latex')
  if (markdown) return [{ kind: 'markdown', content: markdown }]

  const isInteractive = Object.keys(bundle).some(type => RE_INTERACTIVE.test(type))
  // matplotlib's notebook backend sends a script before the image.
  if (isInteractive && !readText(bundle, 'application/javascript')?.includes('window.mpl'))
    warnings.add('dropped-output')
  return [{ kind: 'text', content: isInteractive && /^<.*>$/.test(text) ? '' : `${text}\n` }]
}

/** Converts a cell's outputs. Standard error is left out: it has warnings with local paths, and progress bars. */
export function convertOutputs(outputs: NotebookOutput[], context: OutputContext): ConvertedOutput[] {
  const converted = outputs
    .filter(({ name }) => name !== 'stderr')
    .flatMap(({ output_type: type, data, text = '', ename, evalue }): ConvertedOutput[] =>
      data
        ? convertBundle(data, context)
        : [{ kind: 'text', content: type === 'error' ? `${ename}: ${evalue}\n` : text }],
    )
  const hasPlot = converted.some(({ kind }) => kind === 'image')
  const merged: ConvertedOutput[] = []
  for (const output of converted) {
    const last = merged.at(-1)
    if (output.kind === 'text' && hasPlot && RE_PLOT_OBJECT.test(output.content)) continue
    if (output.kind === 'text' && last?.kind === 'text') last.content += output.content
    else merged.push(output)
  }

  return merged.flatMap(output => {
    if (output.kind === 'text') return convertText(output.content, context.warnings)
    return output.content.trim() === '' ? [] : [output]
  })
}
