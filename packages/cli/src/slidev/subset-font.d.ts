/** The parts of subset-font that Podium uses. Its published types are outdated. */
declare module 'subset-font' {
  import type { Buffer } from 'node:buffer'

  interface Options {
    targetFormat: 'truetype' | 'woff2'
    /** OpenType features to keep; all by default */
    keepFeatures?: string[]
    /** Entries of the name table to keep, besides the essential ones. */
    preserveNameIds?: number[]
    noHinting?: boolean
    /** Variable font axes to restrict, by tag. */
    variationAxes?: Record<string, number | { min: number; max: number }>
  }

  /** Subsets a font to the characters of a text. */
  export default function subsetFont(font: Buffer, text: string, options: Options): Promise<Buffer>
}
