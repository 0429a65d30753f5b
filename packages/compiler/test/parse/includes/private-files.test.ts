import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { buildReadingView } from '../../../src/build-reading-view.ts'
import { compile } from '../../../src/compile.ts'

const SECRET = 'apiVersion: v1\nkind: Secret\nmetadata:\n  name: db\nstringData:\n  password: ZQ\n'
const FILES: Record<string, string> = {
  'lab.py': '# #region task\nshown()\n# #endregion\nZQ()\n',
  'lab.md': '---\ntags: a\n---\n\nZQ\n\n## The task\n\n```sh\n# a\n```\n\n### More\n\nshown ^first\n\n## Key\n\nZQ\n',
  'ends.cs': '#region a solution\nZQ\n#endregion\n#region a\nshown\n#endregion // done\n#region open\nZQ\n',
  'note.md': 'ZQ says {{ who }}.\n',
}

const fence = (info: string, code = '') => `\`\`\`${info}\n${code}\`\`\``

function publish(markdown: string, files = FILES) {
  const source = `## A\n\nText.\n\n## B\n\n${markdown}\n`
  const options = { file: 'a.md', findText: (address: string) => files[address] }
  const deck = compile(source, options)
  return { ...deck, output: deck.text + JSON.stringify(buildReadingView(source, options)) }
}

function expectWithheld(markdown: string, files = FILES) {
  const { output, warnings, codeFiles } = publish(markdown, files)

  expect(output).not.toContain('ZQ')
  expect(warnings).toMatchObject([{ code: 'include-not-found' }])
  expect(codeFiles).toEqual([])
}

describe('a selection', () => {
  it.each([
    '{* lab.py ln[1:3] hl[2,3] title["A b"] *}',
    fence('py', '{! lab.py lines=2 !}\n'),
    '@import "lab.py" {line_begin=1 line_end=2 .line-numbers highlight=[1,2]}',
    '[!code-python[](lab.py#L1-L3)]',
    '[!code-python[A](lab.py#task "A title")]',
    '[!code-python[](lab.py?highlight=1,2&range=1-3)]',
    ':::code language="python" source="lab.py" highlight="1" range="2":::',
    '{{< readfile "lab.py" lines="1-3" >}}',
    '::py{file="lab.py" region=task}',
    '<<< lab.py#L2',
    '<<< lab.py lines=1-3',
    '!!!include(lab.py#task)!!!',
    '![[lab#The task]]',
    '![[lab#The task#More]]',
    '<<< ends.cs#a',
    '<!-- @include: lab.md#the-task -->',
    fence('py file=lab.py range=1-3'),
    fence('py file=lab.py end-line=4 end-before=ZQ'),
    fence('py', '{* lab.py ln[2] *}\n'),
  ])('publishes only its lines: %j', markdown => {
    const { output, warnings } = publish(markdown)

    expect(output).toContain('shown')
    expect(output).not.toContain('ZQ')
    expect(warnings).toEqual([])
  })

  it.each([
    ...[
      'start=task end=endregion',
      'from=1 to=3',
      'tags=task',
      'id=task',
      '#L2',
      'echo=false',
      'class=hidden',
      'lines=1,2',
    ].map(options => fence(`py file=lab.py ${options}`)),
    fence('py file=lab.py#L1-L4 lines=2'),
    fence('py file=lab.py', '#| tag: task\n'),
    fence('{r, file="lab.py", echo=1}'),
    fence('{r, file="lab.py"}', '#| eval=FALSE, echo=1\n'),
    fence('py', '{! lab.py tag=task !}\n'),
    '::py{file="lab.py" start=1 end=3}',
    '::py{file="lab.py" #task}',
    '{{< snippet "lab.py" "task" >}}',
    '{{< readfile "lab.py" 1 3 >}}',
    '{% include_code A lab lang:py from:1 to:3 lab.py %}',
    '{* lab.py ln[1,2:3] *}',
    '@import "lab.py" {line_end=-1}',
    '!include lab.py {1-3}',
    '[import:"task,other"](lab.py)',
    '[!code-python[](lab.py?range=1,2)]',
    '<<< lab.py:1-3',
    '<<< ends.cs#open',
    '![[lab#^first]]',
    '![[lab#Missing]]',
    "import Lab from 'lab.md'\n\n<Lab answers={false} />",
  ])('publishes nothing if it isn’t understood: %j', markdown => expectWithheld(markdown))

  it('may be any unknown option, in any syntax and place', async () => {
    const syntax = fc.constantFrom(
      fence('py file=lab.py X'),
      '{{#include lab.py X}}',
      '<<< lab.py X',
      fence('py', '{! lab.py X !}\n'),
      '{* lab.py X *}',
      '[!INCLUDE [](lab.md?X)]',
      '[import, X](lab.py)',
      '@import "lab.py" {X}',
      '{% include lab.md X %}',
      '::py{file="lab.py" X}',
    )
    const option = fc.stringMatching(/^opt[a-z]{1,5}(?:=[a-z\d]{1,4})?$/)
    const place = fc.constantFrom('X', '<details>\n\nX\n\n</details>', '::: tip\n\nX\n\n:::')

    await fc.assert(
      fc.property(syntax, option, place, (form, text, around) => {
        expectWithheld(around.replace('X', form.replace('X', text)))
      }),
      { numRuns: 60 },
    )
  })

  it.each([
    fence('py file=lab.py title="A" {1} showLineNumbers wrap "shown"'),
    fence('{r task, file="lab.py", echo=TRUE, eval=FALSE}'),
    '<<< lab.py py {1}{lines:true,startLine:9,maxHeight:"9em"}',
    '{{#playground lab.py editable}}',
    '{{< readfile file="lab.py" code="true" lang="py" >}}',
    '{{< code "lab.py" "python" >}}',
    '{% include_code A lab lang:py lab.py %}',
    '{% include note.md who="Jo" %}',
    '[import, lang-python](lab.py)',
    '@@include(\'note.md\', {"who": "Jo"})',
  ])('isn’t a cosmetic option: %j', markdown => {
    const { output, warnings } = publish(markdown)

    expect(output).toContain('ZQ')
    expect(warnings).toEqual([])
  })
})

describe('a secret file', () => {
  it.each([
    ['prod.env', 'PASSWORD=ZQ'],
    ['Terraform.TFVARS', 'password = "ZQ"'],
    ['db-secret.yaml', 'password: ZQ'],
    ['secrets/db.txt', 'ZQab=='],
    ['app.yaml', `\uFEFFkind: Pod\n---\n${SECRET}`.replaceAll('\n', '\r\n')],
    ['secrets/db.yaml', 'apiVersion: v1\nadminPassword: ZQ'],
    ['db.example.com.env', 'A=ZQ'],
    ['app.json', '{"data":{"password":"ZQ"},"kind":"Secret"}'],
    ['admin.conf', 'apiVersion: v1\nkind: Config\nusers:\n- user:\n    token: ZQ'],
    ['deploy.txt', '-----BEGIN OPENSSH PRIVATE KEY-----\nZQ'],
  ])('is withheld by a block, and reported by an include: %s', (name, text) => {
    expectWithheld(fence(`text file=${name}`), { [name]: text })

    const { output, warnings } = publish(`{{#include ${name}}}`, { [name]: text })
    expect(output).toContain('ZQ')
    expect(warnings).toMatchObject([{ code: 'possible-secret', line: 7, message: expect.stringContaining('.example') }])
    expect(JSON.stringify(warnings)).not.toContain('ZQ')
  })

  it.each([
    ['db.example.yaml', SECRET],
    ['prod.env.example', 'PASSWORD=ZQ'],
    ['secrets/intro.md', 'ZQ'],
    ['check_password.py', 'ZQ()'],
    ['secret-pod.yaml', 'apiVersion: v1\nkind: Pod\nvolumes:\n- secret:\n    secretName: ZQ'],
    ['sealed-secret.yaml', 'apiVersion: v1\nkind: SealedSecret\nencryptedData:\n  password: ZQ'],
    ['secret-message.txt', 'ZQ'],
    ['gateway.yaml', 'kind: Gateway\ncertificateRefs:\n- kind: Secret\n  name: ZQ'],
    ['chart.yaml', SECRET.replace('ZQ', '{{ .Values.ZQ }}')],
  ])('isn’t %s', (name, text) => {
    const { output, warnings } = publish(fence(`text file=${name}`), { [name]: text })

    expect(output).toContain('ZQ')
    expect(warnings).toEqual([])
  })

  it('gets no warning for lines without its values', () => {
    expect(publish('{{#include db.yaml:1:5}}', { 'db.yaml': SECRET }).warnings).toEqual([])
  })
})

it('neither reports nor lists the files of a hidden section', () => {
  const markdown = '<!-- slide: hide -->\n\n<<< db.yaml\n\n<<< lab.py tag=task'
  expect(publish(markdown, { ...FILES, 'db.yaml': SECRET })).toMatchObject({ warnings: [], codeFiles: [] })
})

it('keeps a section hidden if the top heading of its file is', () => {
  const files = { 'b.md': '# A\n\n<!-- slide: hide -->\n\n## Task\n\nZQ\n' }
  expect(publish('![[b#Task]]', files).output).not.toContain('ZQ')
})

it('lists the files of public code blocks', () => {
  expect(publish(`${fence('py file=lab.py#L2')}\n\n<<< lab.py\n\n![[note]]`).codeFiles).toEqual([
    { path: 'lab.py', isPart: true },
    { path: 'lab.py', isPart: false },
  ])
})

it('points presenterm’s include to the spelling that works', () => {
  const { output, warnings, notices } = publish('Text.\n\n<!-- include: note.md -->')

  expect(output).not.toContain('ZQ')
  expect(warnings).toEqual([])
  expect(notices).toMatchObject([{ line: 9, message: expect.stringContaining('<!-- @include: path -->') }])
})

it.each(['staff only', 'Staff-only', 'for TAs only', 'réservé au personnel'])(
  'warns about a title with (%s)',
  words => {
    expect(publish(`### Marks (${words})\n\nTwo points.`).warnings).toMatchObject([{ code: 'not-hidden' }])
  },
)

it.each(['<!-- ZQ costs $$ -->\n\nshown\n\n$$x$$', 'It costs $$.\n\n<!-- note: ZQ -->\n\nshown\n\n$$x$$'])(
  'doesn’t pair dollars across a comment: %j',
  markdown => {
    const view = JSON.stringify(buildReadingView(`## A\n\n${markdown}\n`, { file: 'a.md' }))

    expect(view).toContain('shown')
    expect(view).not.toContain('ZQ')
  },
)
