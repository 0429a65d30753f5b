import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import subsetFont from 'subset-font'
import { expect, it } from 'vitest'
import { getFontSubset } from '../../src/slidev/font-subset-cache.ts'

const require = createRequire(import.meta.url)
const font = readFileSync(require.resolve('@fontsource-variable/inter/files/inter-latin-opsz-normal.woff2'))
const getOptions = (wght: number) => ({ targetFormat: 'truetype', variationAxes: { wght } }) as const

it('shares a subset between texts with the same characters', async () => {
  const first = await getFontSubset(font, 'listen', getOptions(400))
  const second = await getFontSubset(font, 'silent', getOptions(400))
  expect(second.file).toBe(first.file)
  expect(second.bytes.equals(await subsetFont(font, 'silent', getOptions(400)))).toBe(true)
})

it('keeps other characters and other weights apart', async () => {
  const { bytes } = await getFontSubset(font, 'listen', getOptions(400))
  expect((await getFontSubset(font, 'glisten', getOptions(400))).bytes.equals(bytes)).toBe(false)
  expect((await getFontSubset(font, 'listen', getOptions(700))).bytes.equals(bytes)).toBe(false)
})
