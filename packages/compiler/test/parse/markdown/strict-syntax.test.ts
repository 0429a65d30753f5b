/** The syntax that applies in every file leaves ordinary text alone, or names the line that it changes. */
import { describe, expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { isWrongResult } from '../../../src/model/blocking-codes.ts'
import { toPlainText } from '../../../src/model/nodes.ts'
import { findNodes } from '../../../src/model/tree.ts'
import { readArticle } from '../../../src/parse/read-article.ts'

/** Puts a fragment on line 5. */
function createSource(fragment: string): string {
  return `# Ponds\n\n## Frogs\n\n${fragment}\n`
}

function compileFragment(fragment: string, files: Record<string, string> = {}) {
  const deck = compile(createSource(fragment), { file: 'a.md', findText: path => files[path] })
  return { ...deck, shown: JSON.stringify(deck.publicBlocks) }
}

function listFormulas(fragment: string): string[] {
  return readArticle(createSource(fragment), 'a.md').formulas.map(({ source }) => source)
}

describe('formulas', () => {
  it.each([
    'Tea is $$ and quick.\n\nThe second place has a garden.\n\nCake is $$ as well.',
    'Tea is $$ and cake is $$ too.',
    'Tea ($$) and cake ($$).',
    'Tea is **$$**, cake **$$**.',
    'Price: $$\n\nCuisine: Thai\n\nPrice: $$',
    '$$\n\nA quiet place with good tea.\n\n$$',
    '午餐 $$\n\n晚餐 $$',
    '- Tea: $$\n- Cake: $$',
    '- [Tea](a_b.html) $$\n- [Cake](c_d.html) $$',
    '| Place | Price |\n| - | - |\n| 1 | $$ |\n| 2 | $$ |',
    'In a shell, $$ is the PID, so log_file=/tmp/a.$$ is unique.',
    'Write /tmp/a.$$.log or /tmp/b.$$.log.',
    'Tea is $$.\n\n```sh\necho $$\n```',
    // oxlint-disable-next-line no-template-curly-in-string -- shell variables
    'Use ${dir}/${name}, ${a}${b} or $(pwd):$(date).',
    'Quote "$@" or "$*".',
    'Pay $5 or type `5$`.',
    '| $5 | a |\n| - | - |\n| 6$ | b |',
    'Pay in dollars ($) or pesos ($).',
    'The list a\\[i\\] has it, as \\[1\\] and \\[2, 3\\] say.',
    'So m\\[i+1\\]\\[j\\] and x\\[n_1\\] are cells.',
    'Run it with \\[key=value\\], \\[\\<name\\>\\] or \\[my_file\\].',
    'It rose \\[n = 30\\], see \\[^1\\] and \\[\\^a-z\\].',
    '- \\[x\\] Done',
    '\\[1\\]',
    'Write \\\\[ and \\\\] around it, or \\\\( and \\\\).',
    'Choose the file\\(s\\) of Pond \\(2020\\), \\(my_file\\) or \\(https://a.org/?q=1\\).',
    '\\(a\\) Frogs swim.\n\n\\(b\\) Toads walk.',
    'Put it between \\begin{equation} and \\end{equation}.',
    'Open with \\begin{align}.\n\nThen write all of the rows.\n\nClose with \\end{align}.',
  ])('finds none in %j', fragment => {
    expect(listFormulas(fragment)).toEqual([])
  })

  it.each([
    '$$ x $$',
    '$$ Wx + b $$',
    '$$ f(x) $$',
    '$$P(spam | free money)$$',
    '$$\ntotal cost = a + b\n$$',
    '$$\na = b % as we have seen above\n\n\\text{if all of {the} rows are equal}\n$$',
    '\\[x^2\\]',
    '\\[\\alpha\\]',
    '\\[ a = b \\]',
    '\\(n\\)',
    '\\\\(0\\\\)',
    '$(a, b)$',
    '$\\$5$',
    `$\n\\begin{align}\n${'a &= b \\text{ if $c$}\\\\\n'.repeat(40)}\\end{align}\n$`,
    '$\\begin{equation}\np = m v\n\\end{equation}$',
    '\\begin{equation} a = b \\end{equation}',
  ])('finds %j in a sentence', formula => {
    expect(listFormulas(`So ${formula} holds.`)).toEqual([formula])
  })

  it('needs no TeX in brackets on their own line, or in a number beside other formulas', () => {
    expect(listFormulas('\\[a + b\\]\n\nSo \\(n\\) is \\(1\\).')).toEqual(['\\[a + b\\]', '\\(n\\)', '\\(1\\)'])
  })

  it('finds the formula after a stray delimiter', () => {
    expect(listFormulas('Tea is $$ and the area is $$r^2$$.')).toEqual(['$$r^2$$'])
  })

  it('hides a comment between two price ranges', () => {
    expect(compileFragment('Tea is $$ %% ZQ %% and cake is $$ too.').shown).not.toContain('ZQ')
  })
})

describe('a marker inside a sentence', () => {
  const MARKERS = [
    ['{#', '#}'],
    ['%%', '%%'],
    ['{/*', '*/}'],
    ['<!--', '-->'],
    ['{% comment %}', '{% endcomment %}'],
    ['{{/*', '*/}}'],
    ['{>>', '<<}'],
    ['{--', '--}'],
    ['{~~', '~>new~~}'],
    ['\\iffalse', '\\fi'],
    ['<template>', '</template>'],
    ['<notes>', '</notes>'],
  ]

  it.each(MARKERS)('is an error if %s hides a heading', (opening, closing) => {
    const { warnings, shown } = compileFragment(`The ${opening} ZQ is fixed.\n\n## ZQ\n\nZQ ends with ${closing} here.`)
    const errors = warnings.filter(isWrongResult)

    expect(errors).toMatchObject([{ code: 'hidden-heading', line: 5 }])
    expect(errors[0]!.message).toContain(`put ${opening} in backticks. To hide it`)
    expect(shown + JSON.stringify(warnings)).not.toContain('ZQ')
  })

  it.each(MARKERS)('has both ways out for %s', (opening, closing) => {
    const hidden = compileFragment(`Text.\n\n${opening}\n\n## ZQ\n\nZQ\n\n${closing}`)
    expect(hidden.warnings.filter(isWrongResult)).toEqual([])
    expect(hidden.shown).not.toContain('ZQ')

    const quoted = compileFragment(`The \`${opening}\` opens.\n\n## Toads\n\nIt ends with \`${closing}\` here.`)
    expect(quoted.warnings).toEqual([])
    expect(quoted.shown).toContain('Toads')
  })

  it.each([
    'The width\n{# of ZQ} is fixed.\n\n## ZQ\n\nIt ends with #} as usual.',
    'Text.\n- The width {# of ZQ}\n\nZQ\n===\n\nIt ends with #}',
  ])('is an error in %j', fragment => {
    expect(compileFragment(fragment).warnings).toMatchObject([{ code: 'hidden-heading', line: 6 }])
  })

  it('names the included file', () => {
    const { warnings } = compileFragment('<!-- @include: b.md -->', { 'b.md': 'A {# b\n\n## C\n\nd #} e' })
    expect(warnings).toMatchObject([{ line: 5, message: expect.stringContaining('in b.md:1, {#') }])
  })

  it.each([
    'Type %% for ZQ, and %% again for a second.',
    '%% opens ZQ,\nand %% closes it.',
    'Comments go between {# and ZQ #} in a template.',
    'Use {% comment %} ZQ {% endcomment %} there.',
    'A comment starts with <!-- and ZQ.\n\nIt ends with --> again.',
  ])('gets a notice in %j', fragment => {
    const { warnings, notices, shown } = compileFragment(fragment)

    expect(warnings).toEqual([])
    expect(notices).toMatchObject([{ code: 'ambiguous-comment', line: 5 }])
    expect(shown).not.toContain('ZQ')
  })

  it.each([
    'Frogs swim. %% ZQ %%',
    'Frogs <!-- ZQ --> swim.',
    'Frogs {++swim++} {--ZQ--} well.',
    'Frogs %% ZQ %% swim in [[Pond|ponds]].',
    'Frogs %% ZQ %% swim.\n\n%% ZQ %%',
    'Frogs swim. <!--\n\n## ZQ\n\n-->',
  ])('gets nothing in %j, which is clearly a comment', fragment => {
    const { warnings, notices } = compileFragment(fragment)
    expect([...warnings, ...notices]).toEqual([])
  })

  it.each(['{/*,/var/*/}', '{/*,/var/*}', '{/*.log,/tmp/*/}'])('is text in the paths %s', paths => {
    const { warnings, shown } = compileFragment(`List ${paths} first.`)

    expect(warnings).toEqual([])
    expect(shown).toMatch(/var|tmp/)
  })
})

describe('a note marker', () => {
  it.each([1, 2])('is an error if ??? hides a heading in an article with %i rules', rules => {
    const fragment = `What is next?\n\n???\n\nZQ\n\n## ZQ\n\nZQ${'\n\n---\n\nThe end.'.repeat(rules)}`
    const { warnings, shown } = compileFragment(fragment)

    expect(warnings).toMatchObject([{ code: 'hidden-heading', line: 7, message: expect.stringContaining('\\???') }])
    expect(shown).not.toContain('ZQ')
    expect(compileFragment(fragment.replace('???', '\\???')).shown).toContain('???')
  })

  it.each([
    ['What is next?\n\n???\n\nZQ\n\n---\n\nThe end.', 7],
    ['Run it with <notes> as ZQ.', 5],
    ['There are also\nspeaker notes: ZQ.', 6],
    ['---\n\nA\n\nNote: ZQ\n\n---\n\nB\n\n---\n\nC\n\n---\n\nD', 9],
  ])('gets a notice in %j', (fragment, line) => {
    const { notices, shown } = compileFragment(fragment)

    expect(notices).toMatchObject([{ code: 'ambiguous-note', line }])
    expect(shown).not.toContain('ZQ')
  })

  it('takes ??? for a note if the front matter names remark', () => {
    const source = `---\ndialect: remark\n---\n\n${createSource('A\n\n???\n\n## Say this\n\n---\n\nB')}`
    expect(compile(source, { file: 'a.md' }).warnings).toEqual([])
  })

  it('gets nothing in a remark deck', () => {
    const { warnings, notices } = compileFragment('A\n\n???\n\n## Say\n\nThis\n\n---\nclass: center\n\n## B\n\nC')
    expect([...warnings, ...notices]).toEqual([])
  })
})

describe('an indented fence', () => {
  const fence = (indent: number) => ['```js', 'run()', '```'].map(line => ' '.repeat(indent) + line).join('\n')
  const readCode = (fragment: string) => findNodes(readArticle(createSource(fragment), 'a.md').tree, 'code')

  it.each(['Name the language:', '- A list\n\nName the language:'])('is an example below %j', above => {
    expect(readCode(`${above}\n\n${fence(4)}`)).toMatchObject([{ value: fence(0) }])
  })

  it.each([
    `1. Run it:\n\n${fence(8)}`,
    `- Run it:\n\n  Like this:\n\n${fence(6)}`,
    `<details>\n<summary>Run it</summary>\n\n${fence(4)}\n\n</details>`,
    `!!! note "Run it"\n\n${fence(4)}`,
  ])('is code in %j', fragment => {
    expect(readCode(fragment)).toMatchObject([{ lang: 'js', value: 'run()' }])
  })

  it('keeps the code of a chunk private', () => {
    expect(compileFragment('Text.\n\n    ```{r echo=FALSE}\n    ZQ\n    ```').shown).not.toContain('ZQ')
  })
})

it('keeps a paragraph of two dashes in an article', () => {
  expect(compileFragment('Frogs swim.\n\n--\n\nJo').shown).toContain('"--"')
})

describe('## without a space', () => {
  it('is a heading, with a notice', () => {
    const { slides, notices } = compileFragment('Text.\n\n##Toads\n\nThey walk.')

    expect(slides.map(({ title }) => toPlainText(title))).toContain('Toads')
    expect(notices).toMatchObject([{ code: 'unsupported-markup', line: 7 }])
  })

  it.each(['##ing is a suffix.', '##frogs ##toads'])('is text in %j', fragment => {
    expect(compileFragment(fragment).shown).toContain(fragment)
  })
})

describe('an include beyond a limit', () => {
  it('names the depth', () => {
    const { warnings } = compileFragment('<!-- @include: b.md -->', { 'b.md': 'Text.\n\n<!-- @include: b.md -->' })
    expect(warnings).toMatchObject([{ code: 'include-not-found', message: expect.stringContaining('3 levels deep') }])
  })

  it.each(['<!-- @include: b.txt -->', '```text file=b.txt\n```'])('names the size for %j', fragment => {
    const { warnings } = compile(createSource(fragment), {
      file: 'a.md',
      findText: (path, options) => {
        options?.onFound?.(path)
        options?.onRefusal?.('It is larger than 1 MB')
        return undefined
      },
    })
    expect(warnings).toMatchObject([{ message: expect.stringContaining("can't read b.txt. It is larger than 1 MB") }])
  })
})
