import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { FIXTURES, readText } from '../talk/create-clone.ts'
import { compileFixture } from './compile-fixture.ts'

const COPIES = join(FIXTURES, '0.14.0/project/downloaded-images')

async function readShownImage(release: string, slide: string) {
  const { open, outDir } = await compileFixture(`${release}/project/herons.md`)
  const [, url] = /<img src="([^"]+)"/.exec(open(slide)!.content)!
  return readFileSync(join(outDir, url!))
}

it('shows the copy that 0.14.0 saved for a URL with an accent, a query and a fragment', async () => {
  expect(await readShownImage('0.14.0', 'a-heron-waits')).toEqual(readFileSync(join(COPIES, 'a794be3c75adca93.png')))
})

it('shows the copy that 0.14.0 saved for a URL without an extension', async () => {
  expect(String(await readShownImage('0.14.0', 'where-it-nests'))).toBe(readText(COPIES, '2fffa10cc0c881fc.svg'))
})

it('shows the copy that 0.15.0 saved for a URL with a port', async () => {
  const copy = readFileSync(join(FIXTURES, '0.15.0/project/downloaded-images/bd9404d72be36ab1.png'))

  expect(await readShownImage('0.15.0', 'a-heron-waits')).toEqual(copy)
})
