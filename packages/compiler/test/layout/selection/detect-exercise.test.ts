import { expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'

const STEPS = Array.from({ length: 30 }, (_, at) => `Then compute the value number ${at} from the table of stations.`)
const TEXT = STEPS.join(' ')

function getShownText(markdown: string) {
  const { slides, warnings } = compile(`# Lab\n\n${markdown}\n\n## Next\n\nDone.`, {
    file: 'a.md',
    findImage: url => ({ url, width: 640, height: 640 }),
  })
  const blocks = slides.flatMap(({ body, slots }) => [...body, ...slots.flatMap(({ nodes }) => nodes)])
  return { text: blocks.map(block => toPlainText(block)).join(' '), warnings }
}

it.each([
  ['a paragraph', `## Exercise 1\n\n${TEXT}`],
  ['a numbered assignment', `## Programming assignment 2\n\n${TEXT}`],
  ['a homework assignment', `## Homework assignment\n\n${TEXT}`],
  ['a subsection', `## Optional exercises\n\n### Rain\n\n${TEXT}`],
  ['a tall list item', `## Exercise\n\n1. Load the file.\n2. ${TEXT}\n3. Plot it.`],
  ['a list item with paragraphs', `## Task 2\n\n- ${STEPS.join('\n\n  ')}`],
  ['a tall nested item', `## Homework\n\n- Load the file.\n  - ${TEXT}\n  - Plot it.`],
  ['two named items', `## Exercise\n\n- **Rain**: ${TEXT}\n  - Hint\n- **Snow**: Same.`],
  ['long named items', `## Exercise\n\n- **Rain**: ${TEXT}\n- **Snow**: Same.\n- **Hail**: Same.`],
  ['a quotation', `## Rain\n\n> **Exercise:** ${TEXT} ${TEXT}`],
  [
    'HTML',
    `## Rain\n\n<div style="border: 1px solid"><h4>Exercise 3</h4><p>Use <tt>a_b</tt>.</p><ul><li>${TEXT}</li></ul></div>`,
  ],
  ['a list beside an image', `## Exercise\n\n1. ${TEXT}\n\n   ![](map.png)`],
  ['the lead of a code block', `## Rain\n\nEXERCISE: ${TEXT}\n\n\`\`\`python\nload()\n\`\`\``],
  ['one endless sentence', `## Exercise\n\n${STEPS.map(step => step.slice(0, -1)).join(', ')}`],
])('shows all of an exercise in %s', (_, markdown) => {
  const { text, warnings } = getShownText(markdown)
  for (const step of STEPS) expect(text).toContain(step.slice(0, -1))
  expect(warnings).toEqual([])
})

const TOPICS = [
  'Problem',
  'Challenges',
  'Assignment operators',
  'Task queues',
  'Destructuring assignment',
  'Role assignments',
]

it.each(TOPICS)('summarizes a section titled %s', title => {
  expect(getShownText(`## ${title}\n\n${TEXT}`).text.length).toBeLessThan(TEXT.length / 2)
})

it('shows only the key sentence that the author of an exercise marked', () => {
  expect(getShownText(`## Exercise\n\n<!-- slide: key -->${TEXT}`).text).not.toContain(STEPS[1])
})
