import type { FoundImage } from '#compiler'
import { Buffer } from 'node:buffer'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { createImageLookup } from '../../packages/cli/src/deck/image-lookup.ts'
import { createProject } from '../../packages/cli/test/run-podium.ts'
import { InputFiles } from '../../packages/editor/src/worker/input-files.ts'
import { createOrientationExif } from '../../packages/formats/src/images/exif-orientation.ts'
import { hasExifOrientation, wrapOrientedWebp } from '../../packages/formats/src/images/orient-image.ts'
import { stripJpeg } from '../../packages/formats/src/images/strip-jpeg.ts'
import { createPngChunk, stripPng } from '../../packages/formats/src/images/strip-png.ts'
import { stripWebp } from '../../packages/formats/src/images/strip-webp.ts'

/** Each is stored as 24 × 16. */
const readPhoto = (extension: string) =>
  readFileSync(resolveProjectPath(`tests/fixtures/image-metadata/photo.${extension}`))

/** With EXIF after the pixels, as ImageMagick writes it. */
function createPng(orientation: number): Uint8Array {
  const png = readPhoto('png')
  png.write('teXt', png.indexOf('eXIf'))

  const end = png.indexOf('IEND') - 4
  const exif = createPngChunk('eXIf', createOrientationExif(orientation) ?? new Uint8Array())
  return Buffer.concat([png.subarray(0, end), exif, png.subarray(end)])
}

function createAvif(orientation: number): Uint8Array {
  const avif = readPhoto('avif')
  avif[avif.indexOf('irot') + 4] = [0, 0, 2, 0, 1, 3, 3, 1][orientation - 1]!
  return avif
}

const FORMATS: Record<string, (orientation: number) => Uint8Array> = {
  'a.jpg': orientation => stripJpeg(readPhoto('jpg'), orientation),
  'a.webp': orientation => stripWebp(readPhoto('webp'), orientation),
  'a.png': createPng,
  'a.avif': createAvif,
}

describe.each(Object.entries(FORMATS))('%s', (path, create) => {
  it.each([1, 2, 3, 4, 5, 6, 7, 8])('has its upright size with orientation %i', orientation => {
    const bytes = create(orientation)
    const folder = createProject({})
    writeFileSync(join(folder, path), bytes)

    const findInCli = createImageLookup(join(folder, 'a.md'), join(folder, 'slides.md')).find
    const findInEditor = new InputFiles([{ path, bytes }]).createImageLookup({}, 'missing')
    const size = orientation < 5 ? { width: 24, height: 16 } : { width: 16, height: 24 }

    for (const find of [findInCli, findInEditor]) {
      const image = find(path) as FoundImage
      expect(image).toMatchObject({ ...size, url: (findInCli(path) as FoundImage).url })
    }

    const isRotatedAvif = path === 'a.avif' && orientation > 2 && orientation !== 4
    expect(findInCli(`${path}#xywh=percent:0,0,100,50`)).toMatchObject(
      isRotatedAvif ? { isCropFailure: true } : { ...size, height: size.height / 2 },
    )
  })
})

it('moves the orientation of a PNG before its pixels', () => {
  expect(Buffer.from(stripPng(createPng(6))).toString('latin1')).toMatch(/eXIf.*IDAT/s)
})

it('rotates a WebP once, whether or not the browser reads its EXIF', () => {
  const svg = new TextDecoder().decode(wrapOrientedWebp(readPhoto('webp')))

  expect(svg).toContain('matrix(0 1 -1 0 8 12)')
  expect(hasExifOrientation(Buffer.from(/base64,([^"]+)/.exec(svg)![1]!, 'base64'))).toBe(false)
})
