import { expect, it } from 'vitest'
import { compile } from '../../index.ts'

const CUES = 'Ask who waters at night\nShow **the timer**\nWho saw slugs?'
const CUE_LINES = 'Ask who waters at night<br>Show <strong>the timer</strong><br>Who saw slugs?'

function compileNote(note: string, frontmatter = ''): string {
  const source = `---\nlang: en\n${frontmatter}\n---\n\n# Beds\n\n---\n\n## Watering\n\n- In the morning\n\n${note}\n`
  return compile(source, { file: 'a.md' }).text
}

it.each([`<!-- note:\n${CUES}\n-->`, `::: notes\n${CUES}\n:::`, `<aside class="notes">\n${CUES}\n</aside>`])(
  'keeps each cue on its line in %j',
  note => expect(compileNote(note)).toContain(CUE_LINES),
)

it('keeps Chinese cues on their lines', () => {
  expect(compileNote('::: notes\n先提问\n再演示\n:::')).toContain('先提问<br>再演示')
})

it('keeps every line of a Marp note', () => {
  expect(compileNote('<!--\nAsk first.\nThen wait.\n-->', 'marp: true')).toContain('Ask first.<br>Then wait.')
})

it('adds no line to a hard break', () => {
  expect(compileNote('::: notes\nHold it\\\nCount<br>\nMove on\nSit\n:::')).toContain(
    'Hold it<br>Count<br>Move on<br>Sit',
  )
})

it.each([
  'Ask who waters their beds at\nnight, and show the timer.',
  'Is there anyone here who\nwaters at night?',
  'Ask who waters their beds at night and who has ever tried to use a timer for\nthe job',
])('joins the wrapped prose %j', prose => {
  expect(compileNote(`<!-- note:\n${prose}\n-->`)).toContain(prose.replace('\n', ' '))
})

it('keeps the lines of a note above the cues of a timed talk', () => {
  const prose = 'Dry soil lets the water run off before the roots get any of it. '.repeat(12)
  const source = `# Beds\n\n## Watering\n\n<!-- slide: minutes 2 -->\n\n<!-- note:\n${CUES}\n-->\n\n${prose}`
  const { text } = compile(source, { file: 'a.md' })

  expect(text).toContain(`${CUE_LINES}\n\n***`)
})
