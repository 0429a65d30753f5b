import { expect, it } from 'vitest'
import { borrowCaptions } from '../../src/slidev/node/borrow-captions.ts'

function borrow(markup: string): Record<string, string[]> | undefined {
  const frontmatter: { borrowedCaptions?: Record<string, string[]> } = {}
  borrowCaptions(markup, frontmatter)
  return frontmatter.borrowedCaptions
}

it.each(['<Mine />', '<my-picture />', '<component :is="picture" />', '<Street :view="view" />'])(
  '%s can show any illustration with its captions',
  markup => {
    expect(borrow(markup)?.FourWords).toHaveLength(4)
    expect(borrow(markup)?.['Street/morning']).toHaveLength(2)
  },
)

it.each([
  '<Scene name="etcd-watch" />',
  '<Diagram name="mine" />',
  '<v-click><b>Text</b></v-click>',
  'A `List<String>`',
  '```vue\n<Mine :is="`a`" />\n```',
])('%j carries none of the talk’s captions', markup => {
  expect(borrow(markup)).toBeUndefined()
})
