/** Types for the parts of fontkit that Podium uses. The package ships none. */
declare module 'fontkit' {
  export interface Font {
    readonly 'unitsPerEm': number
    readonly 'familyName': string
    readonly 'characterSet': number[]
    readonly 'italicAngle': number
    readonly 'OS/2': { usWeightClass: number; xHeight?: number }
    readonly 'fvar'?: { axis: { axisTag: string; minValue: number; maxValue: number; defaultValue: number }[] }
    'getVariation': (axes: object) => Font
    'hasGlyphForCodePoint': (codePoint: number) => boolean
    'glyphForCodePoint': (codePoint: number) => { advanceWidth: number; bbox: { maxY: number } }
    'layout': (text: string) => { glyphs: { path: Path }[]; positions: { xAdvance: number }[] }
  }
  export interface Path {
    scale: (x: number, y: number) => Path
    translate: (x: number, y: number) => Path
    toSVG: () => string
  }
  export function openSync(file: string): Font
  export function create(bytes: Uint8Array): Font
}
