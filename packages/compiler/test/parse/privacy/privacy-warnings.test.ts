/** What looks like an attempt to hide something, but isn't a marker, gets a warning that doesn't quote it. */
import { describe, expect, it } from 'vitest'
import { compile } from '../../../src/compile.ts'
import { createArticle } from '../../helpers/private-content.ts'

/** The line on which `createArticle` puts a fragment. */
const FIRST_LINE = 7

function getWarnings(fragment: string, files: Record<string, string> = {}) {
  const { warnings } = compile(createArticle(fragment), { file: 'a.md', findText: path => files[path] })
  expect(JSON.stringify(warnings)).not.toContain('ZQ')
  return warnings.map(({ code, line = 0 }) => [code, line - FIRST_LINE])
}

it.each([
  '<!-- slide: skip -->\n## Mine\n\nZQ',
  '<!-- slide: skip -->\n\n<!-- Why not -->\n\n### Mine\n\nZQ',
  'ZQ is above it. <!-- slide: skip -->',
  '<!-- hide -->\n\nZQ',
  '<!--HIDDEN-->\nZQ',
  '<!-- _hide: true -->\n\nZQ',
  '<!-- skip this section -->\n\nZQ',
  '<!-- private:start -->\n\nZQ\n\n<!-- private:end -->',
  '<!-- BEGIN SOLUTION -->\n\nZQ\n\n<!-- END SOLUTION -->',
  '<!-- speaker notes -->\n\nZQ',
  '<!-- ne pas publier -->\n\nZQ',
  '%% hide %%\n\nZQ',
  'Text. <!- ZQ ->',
  'Text. <-- ZQ -->',
  'Text. < !-- ZQ -->',
  '### Speaker notes\n\nZQ',
  '## Notes de l’orateur\n\n### ZQ\n\nZQ',
  'Presenter Notes\n---------------\n\nZQ',
  '### Instructor notes (ZQ)\n\nZQ',
  '**Speaker notes**\n\nZQ',
  '**Note to self:** ZQ',
  'Teacher notes: ZQ',
  'Teacher note: ZQ',
  '> [!private]\n> ZQ',
  '> [!INSTRUCTOR]- Hint\n> ZQ',
  '!!! private\n\n    ZQ',
  '### Answer key (do not publish)\n\nZQ',
  '### Solutions (teachers only) {#key}\n\nZQ',
  '### Corrigé – réservé aux enseignants\n\nZQ',
  '**Answers [not for students]**\n\nZQ',
  '\\<!-- slide: hide start --\\>\n\nZQ\n\n\\<!-- slide: hide end --\\>',
  '\\<!\\-- slide: skip \\--\\>\n\nZQ',
  '&lt;!-- note: ZQ\nZQ --&gt;',
  'It is \\<!-- slide: hide start --\\> ZQ \\<!-- slide: hide end --\\> in Peru.',
  'It is \\<!\\-- slide: hide start \\--\\>ZQ\\<!\\-- slide:\nhide end \\--\\> in Peru.',
  'It is \\<!\\-- slide: hide\nstart \\--\\>ZQ\\<!\\-- slide: hide\nend \\--\\> in Peru.',
  'The sum is four. \\<!-- note: ZQ --\\>',
  '- Teacher notes: ZQ',
  'Draw it <!-- algae --> ZQ --> ZQ --> and label it.',
  '- Draw it <!-- note: algae --> ZQ--> and label it.',
  '> **Speaker notes**\n> ZQ',
  '::: private\nZQ\n:::',
  '::: {.instructor}\nZQ\n:::',
  '<div class="box hide">ZQ</div>',
  '\\begin{solution}\nZQ\n\\end{solution}',
])('warns that %j is public', fragment => {
  expect(getWarnings(fragment)).toContainEqual(['not-hidden', 0])
})

it.each([
  '<details><summary>Speaker notes</summary>\n\nZQ\n\n</details>',
  '!!! note "Speaker notes"\n\n    ZQ',
  '> [!NOTE] Speaker notes\n> ZQ',
  '```python\nx = 1\n### BEGIN SOLUTION\nZQ\n### END SOLUTION\n```',
])('warns about %j', fragment => {
  expect(getWarnings(fragment)).toEqual([['not-hidden', expect.any(Number)]])
})

it.each([['## Empty\n\n<!-- slide: hide -->\n## Mine\n\nZQ', 2]])(
  'warns that %j hides what is above it',
  (fragment, line) => {
    expect(getWarnings(fragment)).toEqual([['ambiguous-hide', line]])
  },
)

it.each([
  'Text. <!-- ZQ',
  'Text. <!-- ZQ ->\n\nMore. <!-- Closed -->',
  '<!-- note: ZQ',
  'Text. %% ZQ is unsure',
  'Text {/* ZQ',
  '{% comment %}\nZQ',
])('warns that %j is never closed', fragment => {
  expect(getWarnings(fragment)).toContainEqual(['unclosed-comment', 0])
})

it.each([
  'In R, 7 %% 2 is ZQ and 8 %% 2 is 0.',
  'Test x%%2 for ZQ or y%%3.',
  'If count %% 2 is ZQ, total %% 2 is too.',
  'The %% operator is ZQ, and %% binds tightly.',
  'Use %%time for ZQ or %%bash.',
  'Type %% for ZQ.\n\nLater.\n\nSo %% is special.',
])('warns that %j loses text', fragment => {
  expect(getWarnings(fragment)).toEqual([['ambiguous-comment', 0]])
})

it.each([
  '## Mine\n\n<!-- slide: skip -->\n\nText.',
  '## Mine <!-- slide: skip -->\n\nText.',
  '## Empty\n<!-- slide: hide -->',
  '<!-- slide: skip -->\n\n![Pond](pond.png)',
  '### Speaker notes:\n\nText.',
  '### Speaker notes\n\n<!-- slide: skip -->\n\nText.',
  '### Speaker notes\n\n<!-- slide: hide -->\n\nText.',
  '**Speaker notes** help you to remember.',
  '### Private methods\n\nText.',
  '<!-- hide the logo on phones -->',
  '<!-- prettier-ignore-start -->\n\nText.',
  'Write `<!-- hide -->` or `<!--`.',
  '```html\n<!-- hide -->\n<p class="private">\n<!--\n```',
  '<div class="private-beta hide-on-phone">Text.</div>',
  'Frogs lay eggs %% 2 sources needed %% in spring.',
  'It was in 1999 %% check this %% and later.',
  'Frogs %%check%% lay eggs.',
  'In R, `7 %% 2` is 1 and 8 \\%% 2 is 0, and 9 %% 2 is 1.',
  'Pass {--force} or {--all.',
])('accepts %j', fragment => {
  expect(getWarnings(fragment)).toEqual([])
})

const START = '<!-- slide: hide start -->'
const END = '<!-- slide: hide end -->'

function fence(language: string, code: string): string {
  return `\`\`\`${language}\n${code}\n\`\`\``
}

function getNotices(source: string) {
  return compile(source, { file: 'a.md' }).notices.map(({ code, line }) => [code, line])
}

describe('a leftover marker', () => {
  const solution = fence('python', 'a = 1\n# slide: hide start\nZQ\n# slide: hide end')

  it.each([
    '# slide: hide start',
    'x = 1  #slide: skip',
    '// Slide: Hide',
    '/* slide: hide-start */',
    ' * slide: hide',
    '-- slide: this, hide',
    '% slide: skip',
    ';; slide: hide start (the answer)',
    '{# slide: hide #}',
    '(* slide: hide end *)',
    'REM slide: hide',
    '@REM slide: hide start',
    '{{! slide: skip }}',
    "x = 1 ' slide: hide",
    'x = 1 ! slide: hide start',
    '@* slide: hide start *@',
    '{ slide: hide start }',
    '# === slide: hide start ===',
    '<!-- slide: hide -->',
    '<!-- note: ZQ -->',
  ])('is reported on its line of code: %j', marker => {
    for (const language of ['', 'text', 'js'])
      expect(getWarnings(fence(language, `a\n${marker}\nZQ`))).toEqual([['not-hidden', 2]])
  })

  it.each([
    [solution, 2],
    [`- Item\n\n${solution.replace(/^/gm, '  ')}`, 4],
    [`<details>\n<summary>More</summary>\n\n${solution}\n\n</details>`, 5],
    [fence('mermaid', 'flowchart LR\n  %% slide: hide start\n  a --> ZQ\n  %% slide: hide end'), 2],
    [fence('scene', 'kubectl get pods\n# slide: hide\nkubectl get ZQ'), 2],
    [fence('{r}', '#| slide: hide\nZQ'), 1],
    ['$$\na\n% slide: hide start\n+ ZQ\n$$', 2],
    ['// slide: hide start\n\nZQ\n\n// slide: hide end', 0],
    ['One.\nTwo. /* slide: skip */ ZQ', 1],
    ['# slide: hide start\n\nZQ', 0],
    ['% slide: hide\n\nZQ', 0],
    ['[slide: hide start]\n\nZQ\n\n[slide: hide end]', 0],
    ['{# slide: hide #}\n\nZQ', 0],
    ['{/* slide: skip */}\n\nZQ', 0],
    ['%% slide: skip %%\n\nZQ', 0],
    ['[comment]: # (slide: hide)\n\nZQ', 0],
    [`Why?\n\n<!-- answer: So.\n\n${solution}\n-->`, 6],
  ])('is reported once in %j', (fragment, line) => {
    expect(getWarnings(fragment)).toEqual([['not-hidden', line]])
  })

  it.each([
    'Write `# slide: hide start`, `<!-- slide: skip -->` or `<!-- note: … -->`.',
    'Write \\<!-- slide: hide --> or &lt;!-- note: this --&gt;.',
    'Put \\<!-- slide: hide start --\\> and \\<!-- slide: hide end --\\> around it.',
    'The directive slide: hide is useful.',
    'The library has a room (teachers only).\n\nIt is quiet.',
    '### Methods (private)\n\nThey start with an underscore.',
    '> [!secret]\n> A Secret holds a password.',
    '<!-- Check this. -->\nAlgae --> snail, and snail <--> heron.',
    '- Algae <!-- Check this. --> grow.\n- Algae --> snail, and so on.',
    'Algae <!-- slide: key --> grow: algae --> snail, and `a --> b` too.',
    fence('css', '.deck {\n  --slide: hide;\n}\n.other { --slide: skip }'),
    fence('Rmd', '<!-- note: B -->'),
    fence('markdown', `${START}\nA\n${END}\n<!-- note: B -->\nC -->`),
    fence('md', '<!-- slide: skip -->'),
    fence('python', '# Note: slow\n# note: slow\n# Slide: hide the legend\n# slide: hidden costs'),
    fence('html', '<!-- Note: needed -->'),
    fence('yaml', 'slide: hide\nsteps:\n  - slide: skip\n  - { slide: hide }'),
    fence('js', '// slide: hide/show'),
    `\\${START}\n\n\`slide: hide start\`\n\n"slide: hide start" opens a range.`,
    `${START}\n${solution}\n${END}`,
    `<!-- slide: hide -->\n\n${solution}\n\n<!-- private -->\n\nZQ`,
    `<!-- slide: skip -->\n\n${solution}\n\n{# slide: hide #}\n\nZQ`,
    `::: notes\n${solution}\n\n// slide: hide\n:::`,
    `::: hidden\n${fence('mermaid', 'pie\n%% slide: hide')}\n\n<!-- private -->\n:::`,
    `<!--\n${solution}\n-->`,
  ])('is ignored in %j', fragment => {
    expect(getWarnings(fragment)).toEqual([])
  })

  it.each([
    ['a.py', 'a\n# slide: hide start\nZQ', 2],
    ['a.md', `---\ntitle: A\n---\n${START}\nZQ\n${END}\n\n${fence('', `${START}\nZQ\n${END}`)}`, 9],
    ['a.md', '---\ntitle: A\n---\n\n{# slide: hide #}\n\nZQ', 5],
    ['a.md', 'Next -->\n\n<!-- a --> ZQ -->', 3],
  ])('is reported at the include of %s, with its own line', (name, text, line) => {
    const { warnings } = compile(createArticle(`{{#include ${name}}}`), { file: 'main.md', findText: () => text })

    expect(warnings).toMatchObject([
      { file: 'main.md', line: FIRST_LINE, message: expect.stringContaining(`in ${name}:${line},`) },
    ])
  })
})

describe('an arrow that was meant to end a comment', () => {
  const diagram = fence('mermaid', 'flowchart LR\n  egg --> ZQ\n  ZQ --> frog')

  it('gets one warning after a commented-out diagram, which suggests a range', () => {
    const fragment = `<!--\n${diagram}\n-->\n\n## Next\n\n${START}\nZQ\n${END}\n\n${fence('js', 'a')}`

    expect(compile(createArticle(fragment), { file: 'a.md' }).warnings).toMatchObject([
      { code: 'not-hidden', line: FIRST_LINE + 6, message: expect.stringContaining(START) },
    ])
  })

  it.each([
    ['<!-- Answer: a --> ZQ -->', 0],
    ['Text. <!-- a --> ZQ -->', 0],
    ['<!– a --> ZQ -->', 0],
    ['| a | b |\n| - | - |\n| 1 <!-- egg --> ZQ --> | 2 |', 2],
    ['<details><summary>Hint <!-- a --> ZQ --></summary>\n\nText.\n\n</details>', 0],
    ['<!-- Old\negg -->\n\n## Answers\n\nZQ -->', 5],
    ['<!--\n    a --> b\n    c --> ZQ -->', 2],
    ['<!-- note: Ask.\n\nIt is egg --> ZQ.\n-->', 3],
    ['<!-- note: egg -->\nZQ -->', 1],
    ['<!--\na --> b\n\n## ZQ\n\n<!-- c -->\n\n- ZQ -->', 7],
    ['| a <!-- ZQ | ZQ --> | c |\n| - | - | - |\n| 1 | 2 | 3 |', 0],
    ['| a | b |\n| - | - |\n| it`s <!-- ZQ ` ZQ --> | 2 |', 2],
    ['It`s so. <!-- note: ZQ `a` ZQ -->', 0],
    ['!!! note\n\n    | a | b |\n    | - | - |\n    | 1 | 2 <!-- ZQ\n    ZQ --> |', 5],
  ])('is reported in %j', (fragment, line) => {
    expect(getWarnings(fragment)).toEqual([['not-hidden', line]])
  })

  it('is reported once for a directive that leaves its table cell', () => {
    expect(getWarnings('| a | b |\n| - | - |\n| ZQ | 2 <!-- slide: hide\n--> |')).toEqual([['not-hidden', 2]])
  })

  it.each([
    '<!-- A comment -->\n\nSo A --> B.',
    'Read on -->',
    '<!-- more -->\n\n## Next\n\nRead on -->',
    '<!--\nA comment\n-->\n\n## Next\n\nRead on -->',
    'A note starts with `<!-- note:` and ends with -->',
    'A comment starts with `<!--` and ends with -->',
    '<!-- A comment -->\n\nIt ends with `-->`',
    '<!-- A comment -->\n\n| From | Arrow | To |\n| - | - | - |\n| a | --> | b |',
    '| a | b |\n| - | - |\n| 1 <!-- A comment --> | --> |',
    '| Starts | Ends |\n| - | - |\n| <!-- | --> |',
    `<!-- A comment -->\n\n${fence('prolog', 'sentence -->\n  noun, verb.')}`,
    `<!-- A comment -->\n\n${fence('html', '<!--\n  Text\n-->')}`,
    '<!-- note: egg --> ZQ -->',
    `${START}\n<!-- a --> ZQ -->\n${END}`,
    '<!-- slide: skip -->\n\n<!-- a --> ZQ -->',
  ])('is not reported in %j', fragment => {
    expect(getWarnings(fragment)).toEqual([])
  })

  it('leaves a mistyped or unclosed comment its one warning', () => {
    expect(getWarnings('<!-- A comment -->\n\nText. <-- ZQ -->')).toEqual([['not-hidden', 2]])
    expect(getWarnings('Text. <!-- note: ZQ')).toEqual([['unclosed-comment', 0]])
  })
})

describe('a paragraph that starts with ^', () => {
  it('stays private in an article, with a notice', () => {
    const source = createArticle('^ ZQ starts a line.')

    expect(JSON.stringify(compile(source, { file: 'a.md' }).publicBlocks)).not.toContain('ZQ')
    expect(getNotices(source)).toEqual([['ambiguous-note', FIRST_LINE]])
    expect(getNotices(createArticle('\\^ starts a line.'))).toEqual([])
  })

  it.each([
    '# A\n\n---\n\n## B\n\nText.\n\n^ Note.\n\n---\n\n## C\n\nText.',
    'slidenumbers: true\n\n# A\n\nText.\n\n^ Note.',
    '# [fit] A\n\nText.\n\n^ Note.',
  ])('gets no notice in the Deckset deck %j', source => {
    expect(getNotices(source)).toEqual([])
  })
})

describe('a string shaped like an API key', () => {
  // Assembled here, so that secret scanners don't report this file.
  const random = 'ZQ7kT2mB9wX4nR6pL1vC8hJ3dF5gS0aYeUiO4qWz'
  const key = `sk-proj-${random}`

  it.each([
    key,
    `sk-ant-api03-${random}`,
    `ghp_${random}`,
    `AKIA${random.toUpperCase().slice(0, 16)}`,
    `AIza${random}`,
    `xoxb-1-${random}`,
    `hf_${random}`,
    `api_key = "${random}"`,
    `-----BEGIN RSA ${'PRIVATE'} KEY-----\n${random}${random}`,
  ])('is reported with its line: %#', secret => {
    expect(getWarnings(`\`\`\`sh\nrun\n${secret}\n\`\`\``)).toEqual([['possible-secret', 2]])
  })

  it('is found in prose, tables, links and included files', () => {
    for (const text of [
      `Use ${key}.`,
      `| ${key} |\n| - |`,
      `[Map](https://example.org/?k=${key})`,
      '{{#include a.py}}',
    ])
      expect(getWarnings(text, { 'a.py': `a\nb\n${key}` })).toEqual([['possible-secret', 0]])
  })

  it.each([
    `\`\`\`scene\nkubectl get pods\nkubectl run a --env=A=${key}\n\`\`\``,
    `\`\`\`exercise\ngoal: Run it\nbegin: [kubectl run a --env=A=${key}]\nsolved: [1 pods -l run=a ready]\n\`\`\``,
  ])('is found in a scene and an exercise: %#', block => {
    expect(getWarnings(block)).toEqual([['possible-secret', 2]])
    expect(getWarnings(`<!-- slide: hide -->\n\n${block}`)).toEqual([])
  })

  it.each([
    `<!-- note: ${key} -->`,
    `<!-- slide: skip -->\n\n${key}`,
    `\`sk-${'x'.repeat(40)}1\` and AKIAIOSFODNN7${'EXAMPLE'}`,
    'sk-learn-is-a-library-for-machine-learning-in-python-3',
    '`api_key = os.environ["OPENAI_API_KEY"]`',
  ])('is ignored if it is private or a placeholder: %#', fragment => {
    expect(getWarnings(fragment)).toEqual([])
  })
})
