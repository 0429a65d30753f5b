import { expect, it } from 'vitest'
import { canMarkAsPublic, markAsPublic } from '../src/edits/actions.ts'
import { compileEditorDeck } from './helpers.ts'

const TOKEN = `ghp_${'a1B2c3D4e5F6'.repeat(3)}`

it.each([
  `It looks\nlike ${TOKEN}.`,
  `- Egg\n- ${TOKEN}`,
  `\`\`\`\nlogin\n\n${TOKEN}\n\`\`\``,
  `| Key |\n| - |\n| ${TOKEN} |`,
  `::: tip\n${TOKEN}\n:::`,
  'Frogs jump.\n<!-- private -->\n\nToads walk.',
])('accepts the false alarm in %j, and changes no slide', body => {
  const before = compileEditorDeck(`# Ponds\n\n## Keys\n\n${body}\n`)
  const error = before.errors[0]!
  const after = compileEditorDeck(markAsPublic(before, error.line!).text)

  expect(canMarkAsPublic(before, error)).toBe(true)
  expect(after.errors).toEqual([])
  expect(after.slides.map(({ parts }) => parts)).toEqual(before.slides.map(({ parts }) => parts))
})

it('isn’t offered in the front matter', () => {
  const deck = compileEditorDeck('---\nhide: [grades]\n---\n\n# Ponds\n\n## Grades\n\nFrogs jump.\n')
  expect(canMarkAsPublic(deck, deck.errors[0]!)).toBe(false)
})
