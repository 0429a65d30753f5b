/** pandoc drops the options of `\includegraphics`, so those that select what is visible move into the file's name. */
import { UNKNOWN_CROP } from '../images/plan-crop.ts'
import { maskInertText } from './mask-latex.ts'

/** Up to the brace that ends the file's name, which may have braces of its own. */
const RE_GRAPHICS =
  /\\includegraphics\s*(?:(\*)\s*)?(?:\[((?:[^\]{}]|\{(?:[^{}]|\{[^{}]*\})*\})*)\]\s*)?\{(?:[^{}]|\{[^{}]*\})*(?=\})/g
const RE_DEFAULTS = /\\setkeys\s*\{Gin\}\s*\{((?:[^{}]|\{[^{}]*\})*)\}/g
const RE_CLIPPING_BOX =
  /\\begin\{(?:adjustbox\}\s*\{[^\n]*?\b(?:clip|trim|viewport)\b|clipbox\*?\})[\s\S]*?\\end\{(?:adjustbox|clipbox\*?)\}/gi
const RE_BOX_OPTION = /\b(?:trim|viewport)\s*=/
const RE_PAGE_OPTION = /\bpage\s*=\s*\{?([\w\\]+)/
const RE_LENGTH = /\s*([+-]?(?:\d+\.?\d*|\.\d+))\s*(?:true)?([a-z]{2})?\s*/gy
/** In PostScript points. `px` is pdfTeX's default. */
const UNITS = new Map(
  Object.entries({ bp: 1, px: 1, pt: 72 / 72.27, pc: 864 / 72.27, in: 72, cm: 72 / 2.54, mm: 72 / 25.4 }),
)

function parseLengths(value: string): string[] | undefined {
  const text = value.replaceAll(/[{}]/g, ' ')
  const matches = [...text.matchAll(RE_LENGTH)]
  const lengths = matches.map(([, number, unit = 'bp']) => Number(number) * (UNITS.get(unit) ?? Number.NaN))

  const isComplete = matches.map(([match]) => match).join('') === text && lengths.length === 4
  return isComplete && lengths.every(Number.isFinite) ? lengths.map(length => length.toFixed(3)) : undefined
}

/** Without `clip`, LaTeX prints the whole image, beyond its box. */
function formatCrop(options: string, hasIndirectCrop: boolean): string {
  const entries = options.split(',').map(option => option.split('=').map(part => part.trim()))
  const hasMacro = entries.some(([key = '']) => /^[#\\]/.test(key))
  if (hasMacro && hasIndirectCrop) return UNKNOWN_CROP

  const clip = entries.findLast(([key]) => key === 'clip')
  const boxes = entries.filter(([key = '']) => ['trim', 'viewport', 'bb'].includes(key))
  const isClipped = hasMacro || (clip !== undefined && !/false/i.test(clip[1] ?? ''))
  if (!isClipped || boxes.length === 0) return ''

  const [key, value = ''] = boxes.at(-1)!
  const lengths = boxes.every(([other]) => other === key) ? parseLengths(value) : undefined
  return lengths ? `#xywh=${key === 'trim' ? key : 'viewport'}:${lengths.join(',')}` : UNKNOWN_CROP
}

export function moveGraphicsOptions(source: string): string {
  const code = maskInertText(source)
  const defaults = [...code.matchAll(RE_DEFAULTS)]
  const clippingBoxes = [...code.matchAll(RE_CLIPPING_BOX)]
  const hasIndirectCrop = RE_BOX_OPTION.test(code.replaceAll(RE_GRAPHICS, ''))

  let result = ''
  let from = 0
  for (const { 0: command, 1: star, 2: own = '', index } of code.matchAll(RE_GRAPHICS)) {
    const inherited = defaults.filter(match => match.index < index).map(([, options]) => options)
    const options = [...inherited, star ? 'clip' : '', own].join(',')
    const isInBox = clippingBoxes.some(box => box.index < index && index < box.index + box[0].length)
    const page = RE_PAGE_OPTION.exec(own)?.[1] ?? '1'

    const end = index + command.length
    result += source.slice(from, end) + (page === '1' ? '' : `#page=${page}`)
    result += isInBox ? UNKNOWN_CROP : formatCrop(options, hasIndirectCrop)
    from = end
  }
  return result + source.slice(from)
}
