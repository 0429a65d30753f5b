import { expect, it } from 'vitest'
import { borrowCaptions } from '../../packages/cli/src/slidev/borrow-captions.ts'

function borrow(markup: string, layout = 'picture'): Record<string, string[]> | undefined {
  const frontmatter: { layout: string; borrowedCaptions?: Record<string, string[]> } = { layout }
  borrowCaptions(markup, frontmatter)
  return frontmatter.borrowedCaptions
}

it.each([
  '<Mine />',
  '<my-picture />',
  '<component :is="picture" />',
  '<component is="FourWords" />',
  '::my-picture\n::',
  'A ` sign\n\n<Mine />\n\n`code`',
  '<Street :view="view" />',
])('%j can show any illustration with its captions', markup => {
  expect(borrow(markup)?.FourWords).toHaveLength(4)
  expect(borrow(markup)?.['Street/morning']).toHaveLength(1)
})

it('lends the captions to a custom layout', () => {
  expect(borrow('# Title', 'mine')?.FourWords).toHaveLength(4)
  expect(borrow('# Title', 'center')).toBeUndefined()
})

it.each([
  '~~~vue\n<Mine />\n~~~',
  '<Scene name="etcd-watch" />',
  '<Diagram name="mine" />',
  '<v-click><b>Text</b></v-click>',
  'A `List<String>`',
  '```vue\n<Mine :is="`a`" />\n```',
])('%j carries none of the talk’s captions', markup => {
  expect(borrow(markup)).toBeUndefined()
})
