/** The theorems of Quarto and bookdown. Private text starts with `ZQ`. */
import { describe, expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { toPlainText } from '../../../src/model/nodes.ts'

function compileLesson(body: string, { file = 'a.qmd', lang = 'en' } = {}) {
  const { slides, text, warnings } = compile(`---\ntitle: Numbers\nlang: ${lang}\n---\n\n## Sums\n\n${body}\n`, {
    file,
  })
  const shown = slides
    .slice(1, -1)
    .flatMap(({ title, body, slots }) => [title, ...body, ...slots.flatMap(({ nodes }) => nodes)])
    .map(nodes => toPlainText(nodes))
    .join(' ')
  return { shown: shown.replaceAll(/\s+/g, ' '), text, warnings }
}

const div = (attributes: string, content = 'It is even.') => `::: ${attributes}\n${content}\n:::\n\n`

describe('labels', () => {
  it.each([
    ...Object.entries({
      thm: 'Theorem',
      lem: 'Lemma',
      cor: 'Corollary',
      prp: 'Proposition',
      cnj: 'Conjecture',
      def: 'Definition',
      exm: 'Example',
      exr: 'Exercise',
      sol: 'Solution',
      rem: 'Remark',
      alg: 'Algorithm',
    }).map(([prefix, word]) => [`${div(`{#${prefix}-a}`)}See @${prefix}-a.`, `${word} 1 It is even. See ${word} 1.`]),
    [div('{#thm-a}', '## Closure\nIt is even.'), 'Theorem 1 (Closure) It is even.'],
    [div('{#thm-a}', '\n### Closure\n\nIt is even.\n'), 'Theorem 1 (Closure) It is even.'],
    [div('{#thm-a name="A* is #1"}'), 'Theorem 1 (A* is #1) It is even.'],
    [div('{#thm-a name="On $L^*$"}'), 'Theorem 1 (On L^∗) It is even.'],
    [div('{#thm-a}', '$x$ is even.'), 'Theorem 1 x is even.'],
    [div('{#def-a}', '- One\n- Two'), 'Definition 1 One'],
    [div('{#def-a}', '$$\nx = 2k\n$$'), 'Definition 1 x=2k'],
    [div('{.proof}'), 'Proof It is even.'],
    [div('proof'), 'Proof It is even.'],
    [div('{.remark}'), 'Remark It is even.'],
    [div('{.solution}'), 'Solution It is even.'],
    [div('{.theorem .unnumbered}'), 'Theorem It is even.'],
    [div('{.lemma #square name="Even squares"}'), 'Lemma 1 (Even squares) It is even.'],
    [`:${div('{#thm-a}', `Even.\n\n${div('{.proof}')}`)}`, 'Theorem 1 Even. Proof It is even.'],
  ])('labels %j', (source, expected) => {
    for (const file of ['a.qmd', ...(source.includes('.solution') ? [] : ['a.md'])]) {
      const { shown, warnings } = compileLesson(source, { file })
      expect(shown).toContain(expected)
      expect(warnings).toEqual([])
    }
  })

  it('uses the article’s language', () => {
    const { shown } = compileLesson(`${div('{#thm-a}', 'Pair.')}${div('{.proof}', 'Voir @thm-a.')}`, { lang: 'fr' })
    expect(shown).toContain('Théorème 1 Pair. Démonstration Voir Théorème 1.')
  })

  it('keeps the ID of a name that stays a heading', () => {
    const { shown, text } = compileLesson(div('{#thm-a}', '## Closure\n<!-- slide: night -->\nIt is even.'))
    expect(shown).toContain('Theorem 1 (Closure)')
    expect(text).toContain('routeAlias: closure')
  })

  it('leaves an example of the syntax alone', () => {
    expect(compileLesson(`\`\`\`md\n${div('{#thm-a}')}\`\`\``).text).toContain('::: {#thm-a}')
  })
})

describe('references', () => {
  const theorems = div('{#thm-a}') + div('{#def-a}') + div('{.theorem #b}') + div('{#thm-c}')

  it.each([
    ['By @thm-c and @def-a.', 'By Theorem 3 and Definition 1.'],
    ['@Thm-a holds.', 'Theorem 1 holds.'],
    ['By Theorem @thm-a.', 'By Theorem 1.'],
    ['By [@thm-a; @def-a].', 'By Theorem 1, Definition 1.'],
    ['By theorems [-@thm-a] and \\@ref(thm:b).', 'By theorems 1 and 2.'],
    ['By @thm-elsewhere.', 'By Theorem (elsewhere).'],
  ])('resolves %j', (source, expected) => {
    expect(compileLesson(`${source}\n\n## Proofs\n\n${theorems}`).shown).toContain(expected)
  })
})

it.each([
  div('{#thm-a .hidden name="ZQ"}', 'ZQ'),
  div('{#thm-a .content-hidden}', '## ZQ\nZQ'),
  div('{#thm-a name="ZQ"}', '<!-- ZQ -->'),
  div('{#thm-a name="ZQ"}', '<!--\nZQ\n\nZQ\n-->'),
  div('{#thm-a name="ZQ"}', '%% ZQ %%'),
  div('{#thm-a name="ZQ"}', '<!-- slide: hide start -->\nZQ\n<!-- slide: hide end -->'),
  div('{#thm-a}', '## ZQ\n<!-- slide: hide -->\nZQ'),
  `<!-- slide: hide start -->\n${div('{#thm-a name="ZQ"}', 'ZQ')}<!-- slide: hide end -->\n\n`,
  `## ZQ\n\n<!-- slide: hide -->\n\n${div('{#thm-a name="ZQ"}', 'ZQ')}`,
])('neither names nor counts the hidden theorem in %j', source => {
  const { shown, text, warnings } = compileLesson(
    `Intro.\n\n${source}## Next\n\n${div('{#thm-b}')}By @thm-a and @thm-b.`,
  )
  expect(text + JSON.stringify(warnings)).not.toContain('ZQ')
  expect(shown).toContain('Theorem 1 It is even. By Theorem (a) and Theorem 1.')
})

it.each([
  `<!-- slide: skip -->\n\n${div('{#thm-a name="ZQ"}', 'ZQ')}`,
  div('{#thm-a name="ZQ"}', '<!-- slide: skip -->\nZQ'),
  `:${div('notes', div('{#thm-a name="ZQ"}', 'ZQ'))}`,
])('doesn’t count the speaker’s theorem in %j', source => {
  const { shown, text } = compileLesson(`Intro.\n\n${source}## Next\n\n${div('{#thm-b}')}By @thm-a.`)
  expect(shown).not.toContain('ZQ')
  expect(shown).toContain('Theorem 1 It is even. By Theorem (a).')
  expect(text).not.toContain('thm-a')
})
