import type { SampleSlide } from './create-sample-powerpoint.ts'
import { createCanvas } from '@napi-rs/canvas'
import { vi } from 'vitest'
import { readPowerPoint } from '../../src/import/powerpoint/read-powerpoint.ts'
import { createPowerPoint } from './create-sample-powerpoint.ts'

interface ImportedDeck {
  markdown: string
  images: Uint8Array[]
  /** Each is a slide's number and a description. */
  omissions: string[]
}

export async function importPowerPoint(bytes: Uint8Array): Promise<ImportedDeck> {
  const images: Uint8Array[] = []
  const omissions = new Set<string>()

  // Starting LibreOffice takes seconds, and a placeholder lists the same labels as an image.
  vi.stubEnv('PATH', '')
  const markdown = await readPowerPoint(bytes, {
    saveImage: (image, extension) => `${images.push(image)}.${extension}`,
    reportOmission: (description, page) => omissions.add(`${page}: ${description}`),
    reportProgress() {},
  }).finally(() => vi.unstubAllEnvs())
  return { markdown, images, omissions: [...omissions] }
}

/** Imports a slide after a cover. `body` is what follows its heading. */
export async function importSlide(
  slide: SampleSlide,
  files?: Record<string, string | Uint8Array>,
): Promise<ImportedDeck & { body: string }> {
  const deck = await importPowerPoint(createPowerPoint([{ title: 'Pond life' }, { title: 'Frogs', ...slide }], files))
  return { ...deck, body: deck.markdown.replace(/^[\s\S]*?^##.*/m, '').trim() }
}

/** Returns a PNG of 200 × 100 pixels, with a colour for each half. */
export function paintHalves(left: string, right = left): Uint8Array {
  const context = createCanvas(200, 100).getContext('2d')
  for (const [index, color] of [left, right].entries()) {
    context.fillStyle = color
    context.fillRect(100 * index, 0, 100, 100)
  }
  return context.canvas.encodeSync('png')
}
