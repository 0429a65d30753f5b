/** The prompt of 0.8.0 offered an article's dark variants, so stored outlines may show one. */
import { expect, it } from 'vitest'
import { findNodes, readCitedArticle } from '#compiler/outline'
import { FIXTURES, readText } from '../talk/create-clone.ts'

it('still offers an outline the dark variant in an article of 0.8.0', () => {
  const { blocks } = readCitedArticle(readText(FIXTURES, '0.8.0/course/herons.md'), {
    file: 'herons.md',
    findImage: url => ({ url, width: 800, height: 500, isDownloaded: url.startsWith('https:') }),
  })

  expect(blocks.flatMap(({ node }) => findNodes(node, 'image'))).toContainEqual(
    expect.objectContaining({ url: expect.stringContaining('dusk.png'), alt: 'The heron leaves' }),
  )
})
