import { expect, it } from 'vitest'
import { buildEditorDeck } from '../src/worker/build-deck.ts'
import { InputFiles } from '../src/worker/input-files.ts'

const START = '<!-- slide: hide start -->'
const END = '<!-- slide: hide end -->'

it.each([
  ['a section', '## Exam\n\n<!-- slide: hide -->\n\nSecret.', ['Exam', 'Secret.']],
  ['a range without an end', `${START}\n\nSecret.`, ['Secret.']],
  ['a comment', '%% Secret. %%', ['%% Secret. %%']],
  ['a sentence', `Toads walk. ${START}Secret.${END} They are dry.`, ['Secret.']],
  ['a list item', `- Egg\n${START}\n- Secret\n${END}\n- Frog`, ['Secret']],
  ['no scene', '```scene\nkubectl run web --image=nginx\n```', []],
  ['nothing else', 'See it.[^1]\n\n![Pond](a.png)\n\n> Quote\n\n[^1]: A note.', []],
])('dims %s', async (_, body, expected) => {
  const source = `# Ponds\n\n## Frogs\n\nFrogs jump.\n\n${body}\n`
  const request = { source, file: 'a.md', missing: 'is missing', notHere: '' }
  const { passages } = await buildEditorDeck(request, new InputFiles(), new Map())

  const dimmed = passages.flatMap(({ words, items = words, isHidden, hiddenParts }) =>
    isHidden ? [items.join(' ') || 'markup'] : items.filter((_, index) => hiddenParts?.[index]),
  )
  expect(dimmed.join(' ')).toBe(expected.join(' '))
})
