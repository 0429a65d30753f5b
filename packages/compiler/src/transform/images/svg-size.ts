const RE_ATTRIBUTE = /\s+([\w:.-]+)\s*=\s*("[^"]*"|'[^']*')/y

/**
 * Returns an SVG's size in px from its `width` and `height` or its `viewBox`. Reads the whole opening tag, because
 * draw.io embeds the diagram source there and image-size only reads 1,000 bytes.
 */
export function getSvgSize(svg: string): { width: number; height: number } | undefined {
  const start = svg.search(/<svg\b/)
  if (start < 0) return undefined
  const attributes = new Map<string, string>()
  RE_ATTRIBUTE.lastIndex = start + 4
  for (let match = RE_ATTRIBUTE.exec(svg); match; match = RE_ATTRIBUTE.exec(svg))
    attributes.set(match[1]!, match[2]!.slice(1, -1))
  const [, , boxWidth = 0, boxHeight = 0] = (attributes.get('viewBox') ?? '')
    .trim()
    .split(/[\s,]+/)
    .map(Number)
  const [width, height] = ['width', 'height'].map(name => parseLength(attributes.get(name)))
  const ratio = boxWidth > 0 && boxHeight > 0 ? boxWidth / boxHeight : undefined
  if (width && height) return { width, height }
  if (!ratio) return undefined
  if (width) return { width, height: width / ratio }
  return height ? { width: height * ratio, height } : { width: boxWidth, height: boxHeight }
}

const UNITS: Record<string, number> = {
  '': 1,
  'px': 1,
  'pt': 4 / 3,
  'pc': 16,
  'mm': 96 / 25.4,
  'cm': 96 / 2.54,
  'in': 96,
  'em': 16,
  'rem': 16,
  'ex': 8,
}

function parseLength(value: string | undefined): number | undefined {
  const [, number, unit = ''] = /^\s*([\d.]+)([a-z]*)\s*$/.exec(value ?? '') ?? []
  const px = Number(number) * (UNITS[unit] ?? Number.NaN)
  return px > 0 ? px : undefined
}
