import { describe, expect, it } from 'vitest'
import { hasLostEdits, mergeDecks } from '../../src/deck/merge/merge-decks.ts'
import { BODY, splitDeck } from '../../src/deck/merge/slide-parts.ts'
import { createDeck, generate } from './sample-deck.ts'

const SECRET = 'The exam asks about canary releases this year.'
const EXAM = `## Exam {#exam}\n\nRead chapter two first.\n\n${SECRET}\n`
const ARTICLE = `# Course

## Pods {#pods}

<!-- note: Ask who has run one.

Then wait. -->

A pod runs containers. %% Check this. %%

${EXAM}
## Nodes {#nodes}

A node runs pods.
`

/** Edits every slide, and adds three copies of the exam's slide and a slide of its own. */
async function createEditedDeck(source = ARTICLE, included?: string) {
  const deck = await createDeck(source, included)
  const edited = deck.replace(/^# (Pods|Exam|Nodes)$/gm, '$&\n\nEdited $1')
  const { raw } = splitDeck(edited).find(({ alias }) => alias === 'exam')!
  const renamed = raw!.replace('routeAlias: exam', 'routeAlias: again').replace('# Exam', '# Again')
  return [edited, raw, renamed, `---\n\n${SECRET}\n`, '---\n\n# My own slide\n'].join('\n')
}

function expectHidden({ text, warnings }: ReturnType<typeof mergeDecks>) {
  expect(
    splitDeck(text)
      .map(({ parts }) => parts.get(BODY)?.text)
      .join(),
  ).not.toContain('canary')
  expect(text.match(/<article>[\s\S]*?<\/article>/g)?.join() ?? '').not.toContain('canary')
  expect(text.match(/Edited \w+|My own slide/g)).toEqual(['Edited Pods', 'Edited Nodes', 'My own slide'])
  expect(warnings).toHaveLength(4)
}

it.each([
  ['{#exam}', '$&\n\n<!-- slide: hide -->'],
  ['{#exam}', '{#exam .hidden}'],
  ['{#exam}', '{#renamed}\n\n<!-- slide: hide -->'],
  [EXAM, '<!-- slide: hide start -->\n\n$&\n<!-- slide: hide end -->\n'],
  [EXAM, '<!--\n$&-->\n'],
  [SECRET, '<!-- $& -->'],
  [SECRET, '<!-- note: $& -->'],
  [SECRET, '<!-- slide: skip -->\n\n$&'],
  [SECRET, '::: notes\n$&\n:::'],
  ['canary', '%% $& %%'],
  ['canary', '<!--\n$&\n-->'],
  ['canary', '<span hidden>$&</span>'],
  ['canary', '<!-- slide: hide start -->$&<!-- slide: hide end -->'],
])('hiding %j as %j wins over the edits of that slide and its copies', { tags: 'slow' }, async (from, to) => {
  const generated = await generate(ARTICLE.replace(from, to))
  const merged = mergeDecks(await createEditedDeck(), generated, 'slides.md')

  expectHidden(merged)
  expect(mergeDecks(merged.text, generated, 'slides.md')).toMatchObject({ text: merged.text, warnings: [] })
})

it('sees text that an included file hides', async () => {
  const source = ARTICLE.replace(SECRET, '<!--@include: part.md-->')
  const generated = await generate(source, SECRET.replace('canary', '%% $& %%'))
  expectHidden(mergeDecks(await createEditedDeck(source, SECRET), generated, 'slides.md'))
})

it.each([
  ['Then wait.', 'Then count to ten.'],
  ['A pod runs', 'Each pod runs'],
  [' %% Check this. %%', ''],
  ['{#nodes}', '$&\n\n<!-- slide: question Who runs pods? -->\n\n<!-- answer: The kubelet. -->'],
  ['## Nodes', '## Draft\n\n<!-- slide: hide -->\n\nUnfinished.\n\n$&'],
  [EXAM, ''],
])('changing %j to %j costs no edit', async (from, to) => {
  const saved = await createEditedDeck()
  const { text, warnings } = mergeDecks(saved, await generate(ARTICLE.replace(from, to)), 'slides.md')

  expect(warnings).toEqual([])
  expect(text.match(/Edited \w+/g)).toEqual(saved.match(/Edited \w+/g))
})

it('removes a hidden slide that is pasted back, but not one that replaces it', async () => {
  const saved = await createEditedDeck()
  const generated = await generate(ARTICLE.replace('{#exam}', '$&\n\n<!-- slide: hide -->'))
  const pasted = splitDeck(saved).find(({ alias }) => alias === 'exam')!.raw
  const deck = [mergeDecks(saved, generated, 'slides.md').text, pasted, '---\n\n# Exam\n\nIt is on Monday.\n']
  const { text, warnings } = mergeDecks(deck.join('\n'), generated, 'slides.md')

  expect(text).not.toContain('canary')
  expect(text).toContain('It is on Monday.')
  expect(warnings).toEqual([expect.stringContaining('slide "exam" is removed')])
})

it.each([SECRET, 'canary'])('hides %j again if its slide is pasted back, but keeps a new edit', async secret => {
  const findExam = (deck: string) => splitDeck(deck).find(({ alias }) => alias === 'exam')!.raw!
  const saved = (await createDeck(ARTICLE)).replace('# Exam', '# My exam')
  const generated = await generate(ARTICLE.replace(secret, '%% $& %%'))
  const reset = mergeDecks(saved, generated, 'slides.md').text

  const pasted = mergeDecks(reset.replace(findExam(reset), findExam(saved)), generated, 'slides.md')
  expect(pasted.text).not.toContain('canary')
  expect(pasted.warnings).toEqual([expect.stringContaining('slide "exam" now has the article\'s version')])

  const editedAgain = reset.replace('# Exam', '# Final exam').replace('routeAlias: exam', `$&\n# ${SECRET}`)
  expect(mergeDecks(editedAgain, generated, 'slides.md')).toMatchObject({ text: editedAgain, warnings: [] })
})

it('never shows a slide that was hidden by hand', async () => {
  const saved = (await createEditedDeck()).replace('routeAlias: nodes', '$&\nhide: true')
  const { text } = mergeDecks(saved, await generate(`${ARTICLE}\n%% Edited later %%\n`), 'slides.md')

  expect(text).not.toContain('Edited Nodes')
  expect(splitDeck(text).find(({ alias }) => alias === 'nodes')!.raw).toContain('hide: true')
})

describe('a comment that changes no slide', () => {
  const SOURCE = ARTICLE.replace('A node runs pods.', '<!-- note: Mention Zephyr. -->\n\nA node runs 1 or 37 pods.')

  async function addComment(comment: string, edit: (deck: string) => string, source = SOURCE) {
    const generated = await generate(`${source}\n<!-- ${comment} -->\n`)
    return { ...mergeDecks(edit(await createDeck(SOURCE)), generated, 'slides.md'), generated }
  }
  const addLine = (line: string) => (deck: string) => deck.replace('# Nodes', `$&\n\nMine: ${line}`)

  it.each([
    ['TODO', 'A worker'],
    ['TODO: a node runs 37 pods?', 'Each node runs 37 pods'],
    ['TODO: Zephyr', 'A worker'],
  ])('<!-- %s --> keeps the edit "%s", with one notice', async (comment, line) => {
    const { text, notices, warnings, generated } = await addComment(comment, addLine(line))

    expect(text).toContain(`Mine: ${line}`)
    expect(warnings).toEqual([])
    expect(notices).toEqual([expect.stringMatching(/^slides\.md:\d+: slide "nodes" keeps your edits/)])
    expect(mergeDecks(text, generated, 'slides.md')).toEqual({ text, notices: [], warnings: [], leaks: [] })
  })

  it.each([
    ['TODO: Acme leaves', 'ACME’s cluster'],
    ['TODO: Zoé', 'Ask Zoe'],
    ['TODO: 980', 'It costs 980'],
    ['TODO: 42,000', 'It costs 42000'],
    ['TODO: 1.37', 'Upgrade to 1\\.37'],
    ['TODO: Acme', '[A link](https://acme.example)'],
    ['TODO: Zephyr', 'Zephyr'],
    ['Ask Acme first', 'the acme cluster'],
    ['todo: ask acme', 'built for **Acme**'],
    ['IBM leaves', 'IBM'],
    ['TODO: Acme this quarter', 'Acme'],
    ['Show Acme the plan', 'Acme'],
    ['eBay leaves', 'the ebay cluster'],
    ['À faire : parler d’Élodie', 'merci elodie'],
    ['TODO: 华为', '华为'],
    ['TODO: rename k3s', 'Try K3s'],
    ['TODO: rename vault-1', 'Log in to vault-1'],
    ['TODO: say that we lose our biggest customer', 'We lose our biggest customer'],
    ['TODO: say that we lose\nour biggest customer', 'We lose our biggest customer'],
    ['À faire : nous perdons notre meilleur client', 'Nous perdons notre meilleur client'],
  ])('<!-- %s --> resets the edit "%s"', async (comment, line) => {
    const { text, notices, warnings } = await addComment(comment, addLine(line))

    expect(text).not.toContain('Mine')
    expect(notices).toEqual([])
    expect(warnings).toEqual([expect.stringContaining('slide "nodes" now has the article\'s version')])
  })

  it.each([
    ['TODO: wait', 'Wait'],
    ['TODO: Tighten this', 'Tighten limits'],
    ['Dessiner un schéma', 'Dessiner'],
    ['TODO: find a better example', 'A Better Example'],
    ['TODO: Simplify. Analogies help Zoé', 'Simplify with analogies (TODO)'],
    ['TODO: TOO VAGUE', 'less vague'],
    ['TODO: a 5-minute break', 'One minute'],
    ['\nTODO:\r\nwe lose our biggest customer\n', 'We lose our biggest pod'],
    ['one --> <!-- more', 'One more'],
    ['À FAIRE : Vérifier l’échéance', 'Vérifier son échéance'],
    ['Schéma trop chargé', 'Un schéma'],
  ])('the comment %j keeps the edit "%s", which is a leak until it is fixed', async (comment, line) => {
    const { generated, ...merged } = await addComment(comment, addLine(line))
    const { text } = merged

    expect(text).toContain(`Mine: ${line}`)
    expect(merged.notices).toEqual([])
    expect(merged.warnings).toEqual([])
    expect(merged.leaks).toEqual([expect.stringContaining('"nodes" has an edit with words')])
    expect(hasLostEdits(merged)).toBe(false)
    expect(mergeDecks(text, generated, 'slides.md')).toEqual({ text, notices: [], warnings: [], leaks: merged.leaks })
    expect(mergeDecks(text.replace(`Mine: ${line}`, 'Mine'), generated, 'slides.md').leaks).toEqual([])
  })

  it.each([
    '%% layoffs %%',
    '<span hidden>layoffs</span>',
    '<!-- slide: hide start -->layoffs<!-- slide: hide end -->',
    '<!-- TODO --> %% layoffs %%',
  ])('%s resets an edit for one word, even if it replaces a comment that kept the edit', async marker => {
    const edit = addLine('layoffs')
    const generated = await generate(`${SOURCE}\n${marker}\n`)

    for (const saved of [edit(await createDeck(SOURCE)), (await addComment('layoffs', edit)).text]) {
      const merged = mergeDecks(saved, generated, 'slides.md')
      expect(merged.text).not.toContain('layoffs')
      expect(hasLostEdits(merged)).toBe(true)
    }
  })

  it('keeps an edit of a part that the article changed in an earlier merge', async () => {
    const source = SOURCE.replace('A node runs', 'A node hosts')
    const conflicting = mergeDecks(addLine('A worker')(await createDeck(SOURCE)), await generate(source), 'slides.md')
    const { text } = await addComment('TODO: say worker', () => conflicting.text, source)

    expect(text).toContain('Mine: A worker')
  })

  it('keeps an edit if the comment is in an included file, after public text', async () => {
    const source = `${SOURCE}\n<!--@include: part.md-->\n`
    const saved = addLine('A worker')(await createDeck(source, 'It has a disk.'))
    const { text } = mergeDecks(saved, await generate(source, 'It has a disk. <!-- say worker -->'), 'slides.md')

    expect(text).toContain('Mine: A worker')
  })

  it('does not count the words of an unused link definition as published', async () => {
    const source = `${SOURCE}\n[customer]: https://acme.example\n`
    expect((await addComment('TODO: Acme', addLine('Acme'), source)).text).not.toContain('Acme')
  })

  it('resets a note whose edit publishes a private word of it', async () => {
    const publish = (deck: string) => deck.replace('Mention Zephyr.', '<article>\n$&\n</article>')
    expect(hasLostEdits(await addComment('TODO: Zephyr', publish))).toBe(true)
  })

  it('resets the edits if the article changes the slide too', async () => {
    const { text, warnings } = await addComment('TODO', addLine('A worker'), SOURCE.replace('Mention', 'Name'))

    expect(text).not.toContain('Mine')
    expect(warnings).toHaveLength(1)
  })

  it.each([
    ['A worker', 0],
    ['Acme', 2],
  ])('treats the copy that says "%s" like its original', async (line, resets) => {
    const { warnings, notices } = await addComment('TODO: Acme', deck => {
      const { raw } = splitDeck(deck).find(({ alias }) => alias === 'nodes')!
      return `${addLine('A machine')(deck)}\n${addLine(line)(raw!)}`
    })
    expect([warnings.length, notices.length]).toEqual([resets, 2 - resets])
  })

  it('says nothing about a section without edits', async () => {
    const merged = await addComment('TODO', deck => deck.replace('# Pods', '# Mine'))
    expect(merged).toMatchObject({ notices: [], warnings: [] })
  })
})
