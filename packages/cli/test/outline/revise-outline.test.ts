// @module-tag slow
import { beforeEach, describe, expect, it, vi } from 'vitest'
import { getStatus } from '#compiler/outline'
import {
  attach,
  createAnswer,
  createEdits,
  createSlide,
  fence,
  HEADER,
  openOutline,
  openProject,
  SLIDE,
  WRONG_SLIDE,
} from './answers.ts'

const createSvg = (label: string, more = '') =>
  `<svg viewBox="0 0 868 330"><text class="focus" x="400" y="99">${label}</text>${more}</svg>`
const createDrawing = (label: string, more = '') => fence('svg [a.drawing.svg]', createSvg(label, more))
const A = createSlide('Ants')
const B = createSlide('Bees')
const C = createSlide('Cats')
const DRAWN = createSlide('Drawn', '![Alt](a.drawing.svg)')

beforeEach(() => {
  vi.stubEnv('PODIUM_QUIET', '1')
  return () => void vi.unstubAllEnvs()
})

describe('a revision', () => {
  it('moves, replaces, drops and adds slides, and leaves private parts with their slide', async () => {
    const revise = await openOutline([`${A}\n<!-- note: ZQa -->`, `${B} %% ZQb %%`, `${C}\n<!-- note: ZQc -->`])
    const { text, best } = await revise([createEdits('keep 3', 'replace 2', SLIDE, createSlide('New'), 'drop 4')])

    const parts = [`${B} %% ZQb %%`, '<!-- From a removed slide: ZQc -->', SLIDE, '<!-- note: ZQa -->']
    expect(text).toBe(`${HEADER}${[...parts, createSlide('New')].join('\n\n')}\n`)
    const { draft } = best!
    expect(draft.sections.map(section => getStatus(section, draft)).join()).toBe('kept,kept,removed,changed,new')
  })

  it.each([
    [['keep 2', SLIDE], 'slide 3 is missing'],
    [['keep 2-3', 'keep 9'], 'there is no slide 9'],
    [['keep 2-3', 'drop 3'], 'slide 3 is named 2 times'],
    [['keep 2', 'More text', 'keep 3'], 'keep 2 has text below it'],
    [['keep 2', 'replace 3'], 'needs the whole slide'],
    [['drop 2-3'], 'no slide is left'],
    [[SLIDE], 'slide 2 is missing'],
    [['keep 2-3', `${C}\n\n[lock]: https://example.org/lock`], 'changes how the rest of the outline is read'],
    [['keep 2', 'replace 3', `${C}\n\n~~~\ncode`], 'changes how the rest of the outline is read'],
  ])('sends back %j', async (edits, reason) => {
    const revise = await openOutline([`${A} [lock]`, `${B}\n\n<!-- ZQ -->`])
    const { prompts, answers } = await revise([createEdits(...edits), createEdits('keep 1-4')])
    expect(prompts[1]).toContain(reason)
    expect(answers).toHaveLength(1)
  })

  it.each([
    [['replace 2-3', C], 'Cats ZQ'],
    [['<!-- slide 2 -->', B, '<!-- slide 3 -->', A, '<!-- slide 4 -->', C], 'Bees Ants ZQ Cats'],
    [['keep 2', '## Ants', 'drop 3', B], 'Ants ZQ'],
    [['replace 2', '<!-- slide 2 -->', fence('md', C), '<!-- delete 3 -->', 'I hope this helps!'], 'Cats ZQ'],
    [['<!-- keep 3 --> <!-- keep 2 -->'], 'Bees Ants ZQ'],
    [['replace 2', '# Part', C, 'keep 3'], 'Cats ZQ Bees'],
  ])('understands %j', async (edits, expected) => {
    const revise = await openOutline([`${A}\n<!-- note: ZQ -->`, B])
    const { text } = await revise([createEdits(...edits)])
    expect(text!.match(/(?<=## )\w+|ZQ/g)!.join(' ')).toBe(expected)
  })

  it('treats the closing slide as a slide of its own', async () => {
    const revise = await openOutline([A, '<!-- slide: end Thanks -->\n\nWrite to us'])
    expect((await revise([createEdits('replace 2', B, 'keep 3')])).text).toMatch(/Bees.*end Thanks.*Write to us/s)
    expect((await revise([createEdits('keep 2', 'replace 3', '<!-- slide: end Merci -->')])).text).toMatch(
      /Merci -->\n$/,
    )
  })

  it('keeps the labels that an answer leaves out, unless it renames them', async () => {
    const header = '---\nsource: builds.md\nbareHeadings: kicker\n---\n\n'
    const revise = await openOutline(['# Past', A, '# Future', B], {}, header)
    const { text } = await revise([createEdits('keep 2', '# Next', 'keep 3', '# Extra', C)])
    expect(text!.match(/^# .*/gm)).toEqual(['# Past', '# Next', '# Extra'])
  })

  it('lets no answer replace a placeholder, and no repair drop a kept slide', async () => {
    const revise = await openOutline([createSlide('Photo', '![](other.svg)'), A])
    const { text, prompts, failure } = await revise([
      createEdits('replace 2', B, 'keep 3'),
      createEdits('keep 2-3', WRONG_SLIDE),
      createEdits('keep 2', 'drop 3', 'replace 4', SLIDE),
    ])
    expect(prompts[1]).toContain("so you can't replace it")
    expect(failure).toContain('slides that have no problem: 3')
    expect(text).toMatch(/other\.svg.*Ants/s)
  })

  it.each([
    'begin:\n- kubectl create secret generic db --from-literal=key=zq\n---\nkubectl get pods',
    'kubectl apply -f - <<EOF\napiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {key: zq}\nEOF',
    '$ kubectl get nodes\nNAME\nzq.internal',
    'nodes: 2 # as on zq\n---\nkubectl get nodes',
  ])("keeps the scene %j, but doesn't send what its slide doesn't show", async script => {
    const scene = createSlide('Scene', fence('scene', script))
    const shown = 'nodes: 2\n---\n# Look\n$ kubectl run shown --image=nginx\n$ sleep 5'
    const revise = await openOutline([scene, createSlide('Plain', fence('scene', shown)), A])
    const { text, prompts } = await revise([createEdits('keep 2-3', 'replace 4', B)])

    expect(prompts.join()).not.toContain('zq')
    expect(prompts[0]).toContain(shown)
    expect(text).toContain(scene)
    expect(text).toContain(B)
  })

  it('needs the end marker, unless it names every slide', async () => {
    const { best, prompts } = await (await openOutline([A, B]))(['<!-- keep 2 -->'])
    expect({ best, rounds: prompts.length }).toEqual({ best: undefined, rounds: 2 })
  })

  it("repairs its own slides by their new numbers, and not the author's", async () => {
    const revise = await openOutline([A, WRONG_SLIDE.replace('5 min', '4 min').replace('got', 'are')])
    const { prompts, text } = await revise([
      createEdits('drop 2', 'keep 3', WRONG_SLIDE),
      createEdits('keep 2', 'replace 3', SLIDE),
    ])
    expect(prompts[1]!.match(/^- Slide.*?:/gm)).toEqual(['- Slide 3, "From 18 to 5 minutes":'])
    expect(text).toMatch(/4 minutes.*6 minutes\n$/s)
  })

  it.each([
    ['CRLF', (text: string) => text.replaceAll('\n', '\r\n')],
    ['no blank lines', (text: string) => text.replaceAll('\n\n#', '\n#').trim()],
    ["a chat's fence", (text: string) => `Sure:\n\n\`${fence('md', text)}\`\n\nEnjoy`],
  ])('keeps a file with %s byte for byte', async (_, convert) => {
    const slides = ['# Part', `${A} cafe\u0301  `, DRAWN, createDrawing('old')].join('\n\n')
    const outline = convert(`---\nsource: builds.md\nbareHeadings: kicker\n---\n\n# First\n\n${B}\n\n${slides}\n`)
    const revise = await openProject({ 'builds.outline.md': outline })

    expect((await revise([createEdits('keep 2-4')])).text).toBe(outline)
    const { text } = await revise([createEdits('# First', 'keep 2', '# Part', 'keep 3-4', createDrawing('new'))])
    expect(text).toBe(outline.replace('old', 'new'))
  })

  it.each([
    [
      '---\n# ZQ\nsource: builds.md\ntitle: Old %% ZQ %%\ncolour: "#123456" # ZQ\nfooter: ZQ\n---\n\n',
      '---\n# ZQ\nsource: builds.md\n# title: Old %% ZQ %%\ntitle: "A: b"\ncolour: "#0b6e99" # ZQ\nfooter: ZQ\nminutes: 3\n---',
    ],
    [
      '+++\nsource = "builds.md"\ntitle = "Old"\n[extra]\ncolor = "ZQ"\n+++\n\n',
      '+++\nsource = "builds.md"\ntitle = "A: b"\ncolor = "#0b6e99"\nminutes = 3\n[extra]\ncolor = "ZQ"\n+++',
    ],
  ])('changes only the allowed keys of front matter %#', async (before, after) => {
    const revise = await openOutline([A], {}, before)
    const fields = 'source: other.md\ntitle: A: b\ncolor: "#0b6e99"\nminutes: 3\nfooter: Mine'
    const { text, prompts } = await revise([createAnswer('<!-- keep 2 -->', fields), createEdits('keep 2')])
    expect(text).toBe(`${after}\n\n${A}\n`)
    expect(prompts.join()).not.toContain('ZQ')
  })

  it("shows placeholders for slides that read files, with the audience's numbers", async () => {
    const own = [createSlide('Code', '<<< other.yaml'), `${A}\n<!-- slide: file a.slide.md -->`]
    const revise = await openOutline([...own, `${B}\n<!-- slide: hide -->`, C], { 'a.slide.md': '# CANARY\n' })
    const { prompts, text } = await revise([
      createEdits('keep 2-3', 'replace 5', `${C}, too\n\n<<< other.yaml`),
      createEdits('keep 2-5'),
    ])

    expect(prompts[0]).toMatch(/slide 2 -->\n## Code.*slide 3 \(with 4\) -->\n## Ants.*slide 5 -->\n## Cats/s)
    expect(prompts[0]).not.toMatch(/other\.yaml|a\.slide|Bees/)
    expect(prompts.join()).not.toContain('CANARY')
    expect(text!.match(/<<</g)).toHaveLength(1)
  })

  it('drops a slide with a footnote, and moves one between rules', async () => {
    const revise = await openOutline([`${A}[^1]`, '---', `${B}[^2]`, '---', C, '[^1]: First', '[^2]: Second'])
    const { text, deck, prompts } = await revise([createEdits('keep 4', 'keep 3', 'drop 2', createSlide('New'))])
    expect(prompts[0]).toContain(`${B}[^2]\n\n[^2]: Second`)
    expect(text).toMatch(/Cats.*Bees.*New/s)
    expect(deck!.text.match(/First|Second/g)).not.toContain('First')
  })

  it("keeps the author's link on a rewritten slide, and a definition that another slide needs", async () => {
    const revise = await openOutline([`${A} [a][mine]`, `${B}\n\n[mine]: https://mine.example/`])
    const { deck } = await revise([createEdits('keep 2', 'drop 3', `${C} [c](https://mine.example/)`)])
    expect(deck!.slides.filter(({ body }) => JSON.stringify(body).includes('mine.example'))).toHaveLength(2)
  })
})

describe('a changed drawing', () => {
  const layers =
    '<!-- ZQ --><g id="ZQ" display="none"><text>ZQ</text></g><text fill-opacity="0">ZQ</text><desc>ZQ</desc>'
  const listLabels = (deck?: object) => JSON.stringify(deck).match(/(?<="text":")(?:old|new)\b/g)

  it('goes into the outline, and the model sees only what its file draws', async () => {
    const revise = await openOutline([DRAWN], { 'a.drawing.svg': createSvg('old', layers) })
    const { prompts, text } = await revise([createEdits('keep 2', createDrawing('new'))])
    expect(prompts[0]).toContain('>old<')
    expect(prompts[0]).not.toContain('ZQ')
    expect(text).toBe(`${HEADER}${DRAWN}\n\n${createDrawing('new')}\n`)
  })

  it("keeps its block's hidden layers in a comment", async () => {
    const revise = await openOutline([DRAWN, A, createDrawing('old', layers)])
    const { text, deck } = await revise([createEdits('keep 2-3', createDrawing('new'))])
    expect(text!.match(/ZQ/g)).toHaveLength(5)
    expect(new Set(listLabels(deck!.slides))).toEqual(new Set(['new']))
  })

  it.each([
    ['a hidden slide', `${DRAWN}\n<!-- slide: hide -->`, []],
    ['a kept slide', `${DRAWN}\n\nAgain`, ['keep 3']],
  ])('gets a new name if %s uses the old one', async (_, other, keep) => {
    const revise = await openOutline([DRAWN, other, createDrawing('old')])
    const { text } = await revise([createEdits('replace 2', DRAWN, ...keep, createDrawing('new'))])
    const rename = (markdown: string) => markdown.replace('a.drawing', 'a-2.drawing')
    expect(text).toBe(
      `${HEADER}${[rename(DRAWN), other, createDrawing('old'), rename(createDrawing('new'))].join('\n\n')}\n`,
    )
  })

  it('goes with its last slide', async () => {
    const revise = await openOutline([A, DRAWN, createDrawing('old')])
    expect((await revise([createEdits('keep 2', 'drop 3')])).text!.trim()).toBe(HEADER + A)
  })
})

describe('the picture round', () => {
  it('follows the repairs', async () => {
    const answers = [createAnswer('## Empty'), createAnswer(), createEdits('replace 2', A)]
    const { sent, prompts, text } = await (await openProject())(answers, { attach, rounds: 1 })
    expect(sent).toEqual([['figure'], [], ['figure', '1', '2']])
    expect(prompts.map(prompt => prompt.includes('Attached'))).toEqual([true, false, true])
    expect(text).toContain(A)
  })

  it('takes fact problems along', async () => {
    const answers = [createAnswer(WRONG_SLIDE), createEdits('replace 2', SLIDE)]
    const { sent, prompts, text } = await (await openProject())(answers, { attach, rounds: 1 })
    expect(sent).toEqual([['figure'], ['figure', '1', '2']])
    expect(prompts[1]).toMatch(/# Review.*- Slide 2, "From 18 to 5 minutes"/s)
    expect(text).toContain(SLIDE)
  })

  it.each([
    ['fails', ["I can't see images"]],
    ['leaves one', [createEdits('keep 2')]],
    ['is discarded', [createAnswer(A), createAnswer(A)]],
  ])('is followed by a repair without images if it %s', async (_, replies) => {
    const answers = [createAnswer(WRONG_SLIDE), ...replies, createEdits('replace 2', SLIDE)]
    const { sent, prompts, text } = await (await openProject())(answers, { attach, rounds: 1 })
    expect(sent.slice(answers.length - 1)).toEqual([[]])
    expect(prompts.at(-1)).toMatch(/# Repair.*- Slide 2, "From 18 to 5 minutes"/s)
    expect(text).toContain(SLIDE)
  })

  it('changes only slides that it shows or has problems for', async () => {
    const answers = [
      createAnswer([A, B, WRONG_SLIDE].join('\n\n')),
      createEdits('replace 3', C),
      createEdits('replace 2', C, 'replace 4', SLIDE),
    ]
    const attachSome = async () => ({ attachments: [], omitted: [], omittedSlides: [3, 4] })
    const { prompts, text } = await (await openProject())(answers, { attach: attachSome, rounds: 1 })
    expect(prompts[1]).toContain('Change only these slides: 1, 2, 4.')
    expect(text).toContain([C, B, SLIDE].join('\n\n'))
  })

  it('keeps the corrections of the slides that got no worse', async () => {
    const answers = [createAnswer(`${A}\n\n${SLIDE}`), createEdits('replace 2', B, 'replace 3', WRONG_SLIDE)]
    expect((await (await openProject())(answers, { attach, rounds: 1 })).text).toContain(`${B}\n\n${SLIDE}`)
  })

  it.each([createEdits('replace 2', WRONG_SLIDE), createAnswer(A), "I can't see images"])(
    'keeps the answer before it after %j',
    async answer => {
      const { text, failure } = await (await openProject())([createAnswer(), answer], { attach })
      expect(text).toContain(SLIDE)
      expect(failure).toBeTruthy()
    },
  )

  it('changes only what the request changed', async () => {
    const revise = await openOutline([A, B])
    const { text, prompts, sent } = await revise(
      [
        createEdits('keep 2', 'replace 3', C),
        createEdits('replace 2', SLIDE, 'keep 3'),
        createEdits('keep 2', 'replace 3', SLIDE),
      ],
      { attach },
    )
    expect(sent[0]).toEqual(['figure', '1', '2', '3'])
    expect(prompts[2]).toContain('it changes too much')
    expect(text).toBe(`${HEADER}${A}\n\n${SLIDE}\n`)
  })

  it('is the only round without a request, and has no picture of a placeholder', async () => {
    const revise = await openOutline([createSlide('Photo', '![](other.svg)'), A])
    const { sent, text } = await revise([createEdits('keep 2', 'replace 3', B)], { attach, request: undefined })
    expect(sent).toEqual([['figure', '1', '3']])
    expect(text).toContain(B)
  })
})
