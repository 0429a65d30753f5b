import type { PDFContext, PDFRef } from 'pdf-lib'
import { createCanvas } from '@napi-rs/canvas'
import { PDFDocument, PDFName, PDFString, StandardFonts } from 'pdf-lib'

type Dictionary = Parameters<PDFContext['flateStream']>[1] & object

export interface SamplePage {
  /**
   * Operators of a content stream. They may use the fonts `Roman`, `Bold`, `Mono` and `Greek`, the graphics state
   * `Clear`, the hidden layer `Off`, and the image `Stripes`, whose left half is blue and whose right half is red.
   */
  content: string[]
  size?: [width: number, height: number]
  entries?: Dictionary
  /** `appearance` is a content stream in the page's coordinates. */
  annotations?: { entries: Dictionary; rect: number[]; appearance?: string }[]
}

export const PROSE = 'Frogs lay their eggs in still water early in the spring.'

/** `y` counts from the bottom of the page, which is 400 × 500 pt by default. */
export function writeText(text: string, x: number, y: number, { font = 'Roman', size = 10, style = '' } = {}): string {
  return `q ${style} BT /${font} ${size} Tf ${x} ${y} Td (${text}) Tj ET Q`
}

export function writeBox(x: number, y: number, width: number, height: number, color = '0 0 0'): string {
  return `q ${color} rg ${x} ${y} ${width} ${height} re f Q`
}

export function writeImage(x: number, y: number, width: number, height: number): string {
  return `q ${width} 0 0 ${height} ${x} ${y} cm /Stripes Do Q`
}

function paintStripes(): Uint8Array {
  const context = createCanvas(200, 100).getContext('2d')
  for (let x = 0; x < 200; x++) {
    context.fillStyle = x % 2 ? 'white' : x < 100 ? 'blue' : 'red'
    context.fillRect(x, 0, 1, 100)
  }
  return context.canvas.encodeSync('png')
}

async function createResources(pdf: PDFDocument): Promise<PDFRef> {
  const { context, catalog } = pdf
  const layer = context.register(context.obj({ Type: 'OCG', Name: PDFString.of('Answers') }))
  catalog.set(PDFName.of('OCProperties'), context.obj({ OCGs: [layer], D: { OFF: [layer] } }))

  const { Helvetica: Roman, HelveticaBold: Bold, Courier: Mono, Symbol: Greek } = StandardFonts
  const fonts = Object.entries({ Roman, Bold, Mono, Greek }).map(([key, font]) => [
    key,
    pdf.embedStandardFont(font).ref,
  ])
  return context.register(
    context.obj({
      Font: Object.fromEntries(fonts),
      ExtGState: { Clear: { ca: 0 } },
      Properties: { Off: layer },
      XObject: { Stripes: (await pdf.embedPng(paintStripes())).ref },
    }),
  )
}

export async function createPdf(pages: SamplePage[], edit?: (pdf: PDFDocument) => unknown): Promise<Uint8Array> {
  const pdf = await PDFDocument.create()
  const { context } = pdf
  const Resources = await createResources(pdf)

  for (const { content, size = [400, 500] as [number, number], entries, annotations = [] } of pages) {
    const Annots = annotations.map(({ entries: own, rect, appearance }) => {
      const form = { Type: 'XObject', Subtype: 'Form', BBox: rect, Resources }
      const AP = appearance ? { N: context.register(context.flateStream(appearance, form)) } : undefined
      return context.register(context.obj({ Type: 'Annot', Rect: rect, AP, ...own }))
    })

    const Contents = context.register(context.flateStream(content.join('\n')))
    const { node } = pdf.addPage(size)
    for (const [key, value] of context.obj({ Resources, Contents, Annots, ...entries }).entries()) node.set(key, value)
  }

  await edit?.(pdf)
  return pdf.save()
}

/** A page with a title, a paragraph and a captioned picture. */
export function createSamplePdf(): Promise<Uint8Array> {
  const content = [
    writeText('Pond life', 40, 450, { font: 'Bold', size: 20 }),
    writeText(PROSE, 40, 410),
    writeImage(40, 280, 200, 100),
    writeText('Figure 1: Reeds', 40, 262),
  ]
  return createPdf([{ content }])
}
