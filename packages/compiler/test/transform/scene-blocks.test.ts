import type { SceneScript } from '../../index.ts'
import { describe, expect, it } from 'vitest'
import { buildReadingView, collectAssetRequests, compile, parseSceneBlock } from '../../index.ts'

const fence = (info: string, body: string) => `\`\`\`${info}\n${body}\n\`\`\``
const scene = (body = 'kubectl apply -f app.yaml', options = '') => fence(`scene ${options}`.trim(), body)
const manifest = (body: string) => fence('yaml title="app.yaml"', body)
const article = (...blocks: string[]) => ['# Talk', ...blocks].join('\n\n')

const readScripts = (source: string) =>
  collectAssetRequests(source, 'a.md').requests.map(({ config }) => config.input as unknown as SceneScript)

function compileWithScenes(source: string) {
  const { requests } = collectAssetRequests(source, 'a.md')
  const illustration = { markup: '<Scene name="x" />', wide: true, speaks: true }
  return compile(source, { file: 'a.md', illustrations: new Map(requests.map(({ key }) => [key, illustration])) })
}

/** The kind of each slide between the cover and the ending. */
const listKinds = (source: string) =>
  compileWithScenes(source)
    .slides.filter(({ layout }) => layout !== 'cover' && layout !== 'end')
    .map(({ slots }) => (slots.some(({ markup }) => markup) ? 'scene' : 'other'))

describe('the syntax', () => {
  it('reads fields, captions, failures and sleeps', () => {
    const source =
      'nodes: 4\nvisitors: web\nbegin:\n- kubectl run a\n- sleep 5\n---\n# One\n# two.\n# 2/3 Three.\n! kubectl drain x\nsleep 1m'
    expect(parseSceneBlock(source)).toEqual({
      nodes: 4,
      visitors: { service: 'web', line: 2 },
      begin: [{ text: 'kubectl run a', line: 4, seconds: 5 }],
      commands: [
        {
          text: 'kubectl drain x',
          line: 10,
          mustFail: true,
          seconds: 60,
          captions: [
            { text: 'One two.', line: 7 },
            { text: 'Three.', line: 9, click: 2, total: 3 },
          ],
        },
      ],
      files: {},
    })
  })

  it.each([
    ['pasted output', "$ kubectl get pods\nNAME it's\n$ kubectl get rs", ['kubectl get pods', 'kubectl get rs']],
    ['a continued line', 'kubectl run a \\\n  --image=b |\n head', ['kubectl run a --image=b | head']],
    [
      'an open quote',
      "kubectl patch -p '\na: 1'\nkubectl get rs # it's",
      ["kubectl patch -p '\na: 1'", "kubectl get rs # it's"],
    ],
    [
      'a here-document',
      "kubectl apply -f - <<'EOF'\n# it's\n---\nEOF",
      ["kubectl apply -f - <<'EOF'\n# it's\n---\nEOF"],
    ],
  ])('reads %s', (_, source, commands) => {
    expect(parseSceneBlock(source).commands.map(({ text }) => text)).toEqual(commands)
  })

  it.each([
    ['nodes: 2\nkubectl get pods', 6, 'add a line with ---'],
    ['nodes: 2\nnode: 3\n---\nkubectl get pods', 7, 'unknown field "node"'],
    ['nodes: 6\n---\nkubectl get pods', 6, 'from 1 to 5'],
    ['firstPod: web\n---\nkubectl get pods', 6, 'a capital letter'],
    ['begin:\n- kubectl run a\n- kubectl x: y\n---\nkubectl get pods', 8, 'Quote one'],
    ['sleep 500\nsleep 500\nkubectl get pods', 7, 'up to 900'],
    ['kubectl get pods\nsleep forever', 7, 'number of seconds'],
    ['kubectl get pods\n# Late.', 7, 'no command follows'],
    ['# 3/2 Text\nkubectl get pods', 6, 'no click 3 of 2'],
    ['kubectl get pods\nkubectl apply -f - <<EOF\na: 1', 7, 'a line with EOF'],
    ['kubectl get pods\n'.repeat(41), 46, 'more than 40 commands'],
  ])("reports %j at the article's line", (body, line, message) => {
    expect(() => readScripts(article('## A', scene(body)))).toThrow(
      expect.objectContaining({ file: 'a.md', line, message: expect.stringContaining(message) }),
    )
  })
})

describe('manifests', () => {
  it('uses the nearest titled block above, and only those that a command names', () => {
    const source = article(
      '## A',
      manifest('a: 1'),
      fence('yaml title="other.yaml"', 'b: 1'),
      manifest('a: 2'),
      scene(),
      manifest('a: 3'),
    )
    expect(readScripts(source)[0]!.files).toEqual({ 'app.yaml': 'a: 2\n' })
  })

  it('publishes neither a private manifest nor a private block', () => {
    expect(() => readScripts(article('## A', '<!-- slide: skip -->', manifest('a: 1'), '## B', scene()))).toThrow(
      'private',
    )
    expect(readScripts(article('## A', '<!-- slide: hide -->', manifest('a: 1'), '## B', scene()))[0]!.files).toEqual(
      {},
    )
    expect(readScripts(article('## A', 'Text.', '<!-- slide: skip -->', scene()))).toEqual([])
  })
})

describe('slides', () => {
  it.each([
    ['text', ['## A', 'Before.', scene(), 'After.'], ['scene']],
    ['a manifest and a list', ['## A', manifest('a: 1'), scene(), '- one\n- two'], ['other', 'scene', 'other']],
    ['another block', ['## A', scene(), scene('kubectl get pods')], ['scene', 'scene']],
    ['a break', ['## A', 'Before.', '---', scene()], ['other', 'scene']],
    ['only the title', [scene()], ['scene']],
  ])('gives a block with %s a slide of its own, in order', (_, blocks, kinds) => {
    expect(listKinds(article(...blocks))).toEqual(kinds)
  })

  it('gives each block a passage in the reading view, named by its title', () => {
    const { passages } = buildReadingView(article('## A', scene(), scene('kubectl get pods', 'title="B"')), {
      file: 'a.md',
    })
    expect(passages.filter(({ config }) => config.scene).map(({ title }) => title)).toEqual(['A', 'B'])
  })

  it('keeps a block without commands as code, as earlier releases did', () => {
    const { text, warnings, notices } = compileWithScenes(article('## A', scene('INT. KITCHEN: "Hello')))
    expect(text).toContain('KITCHEN')
    expect([warnings, notices.map(({ line }) => line)]).toEqual([[], [5]])
  })
})

describe('privacy markers', () => {
  const listLeakLines = (body: string) =>
    compileWithScenes(article('## A', scene(body))).warnings.flatMap(({ code, line }) =>
      code === 'not-hidden' ? line : [],
    )

  it.each([
    '# Scale. %% ZQ %%\nkubectl get pods',
    '# Scale. <!-- ZQ -->\nkubectl get pods',
    '# 1/2 Scale. {/* ZQ\n# */}\nkubectl get pods',
    '# Speaker notes: ZQ\nkubectl get pods',
    'kubectl get pods # %% ZQ %%',
  ])('reports the one in %j', body => {
    expect(listLeakLines(body)).toEqual([6])
  })

  it.each([
    '# It is 50% full, and `%% a %%` is a comment.\nkubectl get pods',
    "kubectl exec a -- echo ' # <!-- a -->'",
  ])('accepts %j', body => expect(listLeakLines(body)).toEqual([]))
})
