import { parseSync } from '@slidev/parser'
import { expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'

const LONG_TEXT = 'This sentence makes the notes long enough for cues. '.repeat(5).trim()
const SENTENCE = 'The third node has no free CPU at all, and the pod doesn’t tolerate the last one’s taint.'

function compileNotes(body: string) {
  const slides = { a: { component: 'Keys', minutes: 1, wide: true, lead: false as const } }
  const { text } = compile(`# T\n\n## A\n\n${body}\n\n${LONG_TEXT}\n`, {
    file: 'a.md',
    deckConfig: { article: 'a.md', language: 'en', output: 'slides.md', slides },
    illustrations: new Map([['a', { markup: '<Keys />', captionCounts: [2] }]]),
  })

  const { note = '', frontmatter } = parseSync(text, 'slides.md').slides[1]!
  const [above = '', below = ''] = note.split('\n\n***\n\n')
  const ranges: [number, number][] = frontmatter.articleNotes
  const published = ranges.flatMap(([first, last]) => note.split('\n').slice(first - 1, last))
  return { cues: above.split('\n\n').slice(1), below, published }
}

function getCue(text: string): string | undefined {
  return /^- (.*)/.exec(compileNotes(text).cues[0]!)?.[1]
}

it.each([
  [
    'before what only explains it',
    'The answer is in the control plane: API server, etcd, scheduler, and the controllers.',
    'The answer is in the control plane',
  ],
  [
    'before what follows from it',
    'It doesn’t remember what it was doing, so it can be stopped at any moment and started again.',
    'It doesn’t remember what it was doing',
  ],
  [
    'with what it begins with',
    'If a machine dies at three in the morning, the sentence is still there, so a program starts a replacement.',
    'If a machine dies at three in the morning, the sentence is still there',
  ],
  [
    'with a list that belongs to it',
    'A backup of etcd holds every object of the cluster, every volume, every address of its nodes.',
    'A backup of etcd holds every object of the cluster, every volume, every address of its nodes.',
  ],
  [
    'not within brackets',
    'It has one watch for each kind (pods, nodes, and Services; others too), and it sorts what comes.',
    'It has one watch for each kind (pods, nodes, and Services; others too)',
  ],
  [
    'in French, with its spaces',
    'Il ne retient pas ce qu’il était en train de faire\u00A0: on peut donc l’arrêter à tout moment.',
    'Il ne retient pas ce qu’il était en train de faire',
  ],
])('ends a cue at a complete clause: %s', (_, sentence, cue) => {
  expect(getCue(`${sentence} And more.`)).toBe(cue)
})

it('does not cut a list before its last item', () => {
  const sentence = 'You can add a node to the cluster, free up a node, or request less CPU.'
  expect(getCue(sentence)).toBe(sentence)
})

it('shows the whole answer, the note’s first sentence and whole click cues, and publishes none of them', () => {
  const text = `${SENTENCE} Two remain.`
  const captions = `<!-- slide: captions -->\n\n1. One.\n   - ${text}\n2. Two.\n   - ${text}`
  const { cues, below, published } = compileNotes(`<!-- note: ${text} -->\n\n<!-- answer: ${text} -->\n\n${captions}`)

  expect(cues).toEqual([SENTENCE, `Answer: ${text}`, text, `[click] ${text}`])
  expect(below).toBe(`${LONG_TEXT}\n\n${text}`)
  expect(published).toEqual([LONG_TEXT])
})

it.each([SENTENCE, SENTENCE.replace('CPU', 'CPU vs. the others'), 'Pause. Then ask.'])(
  'shows a note once if its cue is all of it: %s',
  note => {
    const { cues, below } = compileNotes(`<!-- note: ${note} -->`)
    expect(cues.at(-1)).toBe(note)
    expect(below).toBe(LONG_TEXT)
  },
)

it('never cuts a note with [click], and merges it with the captions’ cues', () => {
  const note = `<!-- note: ${SENTENCE} Two remain. [click] Point at \`[click]\`. -->`
  const { cues, below, published } = compileNotes(`${note}\n\n<!-- slide: captions -->\n\n1. One.\n2. Two.\n   - Wait.`)

  expect(cues).toEqual([`${SENTENCE} Two remain.`, '[click] Point at <code>&#91;click&#93;</code>.', 'Wait.'])
  expect(below).toBe(LONG_TEXT)
  expect(published).toEqual([LONG_TEXT])
})

it('ends a sentence after its footnote mark', () => {
  const cue = getCue('Their songs have been well known for centuries.<sup>2</sup> Today, while some sing, most drive.')
  expect(cue).toMatch(/centuries\.(?:²|<sup>2<\/sup>)$/)
})
