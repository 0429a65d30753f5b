import { expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'

const lines = ['The night is long,', 'And all the lamps are low.', 'Nobody sings a song', 'That both of us would know.']
const compileText = (article: string) => compile(article, { file: 'poem.txt' }).text

it.each([
  ['as it was typed', '\n'],
  ['as Word breaks lines', '\\\n'],
])('keeps the line breaks of a poem, %s', (_, end) => {
  const text = compileText(`# Night\n\nAn old poem.\n\n## The poem\n\n${lines.join(end)}\n`)
  expect(text).toContain(lines.join('<br>'))
})

it("doesn't treat wrapped prose or an email header as a poem", () => {
  const wrapped = [
    'The Night Train from Vienna was late again, and so we had to',
    'Wait in Paris for another, which',
    'We could not see.',
  ].join('\n')
  expect(compileText(`# Trains\n\n${wrapped}\n`)).not.toContain('<br>')
  expect(compileText('# Mail\n\nFrom: Ann\nTo: Ben\nSubject: Trains\n')).not.toContain('> From')
})

it.each(['\n', '  \n', '\\\n'])('shows an address as plain lines, with %j between them', end => {
  const text = compileText(`# Club\n\n## Where\n\n${['Room 12', 'North building', 'Mondays at ten'].join(end)}\n`)
  expect(text).toMatch(/^Room\s12<br>North building<br>Mondays at ten$/m)
})

it.each([
  ['Ana Ruiz', '221B Baker Street', 'London'],
  ['Ana Ruiz', '12, rue de la Paix', '75002 Paris'],
])('keeps the lines of an address with numbers: %s, %s', (...address) => {
  const text = compileText(`# Club\n\n## Where\n\n${address.join('\n')}\n`)
  expect(text.replace(/\s/g, ' ')).toContain(address.join('<br>'))
})

it('shows every stanza of a long poem whole', () => {
  const stanzas = Array.from({ length: 12 }, (_, index) => [...lines, `The ${'very '.repeat(index % 6)}end.`])
  const text = compileText(`# Night\n\n## The poem\n\n${stanzas.map(stanza => stanza.join('\n')).join('\n\n')}\n`)
  expect(text.replace(/<!--.*?-->/gs, '').split(`\n${lines.join('<br>')}<br>The`)).toHaveLength(13)
})

it.each(['- One\n  two', '1. Zero\n   - One\n     two', '> One\n> two', '**One\ntwo**'])(
  'keeps both lines of %j in Marp',
  body => {
    expect(compile(`---\nmarp: true\n---\n\n# A\n\n---\n\n## B\n\n${body}\n`, { file: 'a.md' }).text).toContain(
      'One<br>two',
    )
  },
)
