import type { TextItem } from 'pdfjs-dist/types/src/display/api.js'
import { getDocument } from 'pdfjs-dist/legacy/build/pdf.mjs'

/** Points above and below what a page holds; what stands in them doesn't count. */
interface Margins { top: number, bottom: number }

/** How far down each page of a PDF goes, from 0 to 1: where its last words stand. */
export async function pageUse(bytes: Uint8Array, { top, bottom }: Margins): Promise<number[]> {
  const pdf = await getDocument({ data: new Uint8Array(bytes), verbosity: 0 }).promise
  try {
    const used: number[] = []
    for (let number = 1; number <= pdf.numPages; number++) {
      const page = await pdf.getPage(number)
      const height = page.view[3]! - top
      const { items } = await page.getTextContent()
      const feet = (items as TextItem[]).flatMap(({ str, transform }) =>
        str?.trim() && transform[5] > bottom ? [transform[5] as number] : [])
      used.push(feet.length > 0 ? (height - Math.min(...feet)) / (height - bottom) : 0)
    }
    return used
  }
  finally {
    await pdf.loadingTask.destroy()
  }
}
