/**
 * Generates articles and outlines with `slide: this, hide`, in which every piece of text has a marker such as `m12m`.
 * The results for them are recorded: don't change what a seed generates.
 */
import type { CompileOptions } from '../src/model/compile-options.ts'
import { getIllustrationKey } from '../src/model/illustration-types.ts'

export interface MarkedArticle {
  source: string
  options: CompileOptions
  isOutline: boolean
}

const WORDS = 'queue worker retries slowly every message with its own deadline and a much larger budget'.split(' ')

function createWriter(seed: number) {
  let state = seed * 7919 + 1
  let count = 0
  const pick = (limit: number) => (state = (state * 48271) % 2147483647) % limit
  const choose = <T>(...options: T[]) => options[pick(options.length)]!
  const maybe = (odds: number, create: () => string) => (pick(odds) === 0 ? create() : '')
  const repeat = (max: number, create: () => string, separator = '\n') =>
    Array.from({ length: 1 + pick(max) }, create).join(separator)
  const mark = () => `m${count++}m`
  const phrase = (max: number) => `The ${mark()} ${repeat(max, () => choose(...WORDS), ' ')}`

  return { pick, choose, maybe, repeat, mark, phrase }
}

export function createMarkedArticle(seed: number): MarkedArticle {
  const { pick, choose, maybe, repeat, mark, phrase } = createWriter(seed)
  const kind = choose('article', 'article', 'article', 'article', 'extends', 'deck', 'outline')
  const files = new Map<string, string>()
  const diagrams = new Map<string, { name: string; width: number; height: number; title: string }[]>()
  const illustrations = new Map<string, { markup: string }>()
  const slides: Record<string, object> = {}
  const definitions: string[] = []
  const ids: string[] = []

  function footnote(): string {
    const id =
      definitions.length > 0 && pick(4) === 0 ? 0 : definitions.push(`[^${definitions.length}]: ${phrase(20)}.`) - 1
    return `[^${id}]`
  }

  const link = () =>
    ` [${mark()}](${ids.length > 0 && pick(2) ? `#${choose(...ids)}` : `https://example.org/${mark()}`})`
  const sentence = () => `${phrase(22)}${maybe(12, footnote)}${maybe(12, link)}.`
  const paragraph = () => repeat(choose(2, 4, 12), sentence, choose(' ', ' ', '\n'))
  const note = () =>
    choose(`<!-- note: ${phrase(8)}. -->`, `::: notes\n${phrase(8)}.\n:::`, `<!-- answer: ${phrase(5)}. -->`)
  const image = () => `![${maybe(2, () => phrase(6))}](${choose('', '', 'https://example.org/')}${mark()}.png)`
  const code = () =>
    `\`\`\`js\n${repeat(choose(4, 60), () => choose(`call(${mark()})`, `if (${mark()}) {\n}\n`))}\n\`\`\``

  function table(): string {
    const columns = choose(2, 2, 3, 14)
    const row = (create: () => string) => `| ${Array.from({ length: columns }, create).join(' | ')} |`
    const cell = () => (columns > 3 ? `${mark()} deadline` : phrase(3))
    return [row(mark), row(() => '-'), repeat(choose(3, 24), () => row(cell))].join('\n')
  }

  function diagram(): string {
    const source = `graph LR\n  ${mark()} --> ${mark()}`
    const size = { width: choose(300, 860), height: choose(150, 400) }
    if (pick(6) > 0) diagrams.set(source, [{ name: `d-${mark()}`, title: '', ...size }])
    return `\`\`\`mermaid\n${source}\n\`\`\``
  }

  function include(): string {
    const name = `part${files.size}.md`
    files.set(
      name,
      `${maybe(2, () => `### ${phrase(2)}\n\n`)}${repeat(3, () => choose(paragraph, table, note)(), '\n\n')}`,
    )
    return `{{#include ${name}}}`
  }

  function scene(): string {
    const name = mark()
    illustrations.set(getIllustrationKey({ scene: name })!, { markup: `<Scene name="${name}" />` })
    return `<!-- slide: scene ${name} -->`
  }

  function exercise(): string {
    const id = mark()
    illustrations.set(`task ${JSON.stringify([id])}`, { markup: `<PracticeTask id="${id}" />` })
    const fields = [`id: ${id}`, `goal: ${phrase(4)}`, 'solved: [pod/a ready]', `solution: [kubectl run ${mark()}]`]
    return `\`\`\`exercise\n${fields.join('\n')}\n\`\`\``
  }

  function heading(): string {
    const depth = kind === 'outline' ? choose(1, 2, 2, 2, 2, 3) : choose(2, 2, 2, 3, 3)
    const marks = '#'.repeat(depth)
    if (pick(8) === 0) return `${marks} Solution`

    const name = mark()
    ids.push(`on-${name}`)
    if (kind !== 'extends' && pick(10) === 0) slides[`on-${name}`] = { ask: { en: `${phrase(3)}?` } }
    if (kind !== 'extends' && pick(16) === 0)
      illustrations.set(`on-${name}`, { markup: `<Diagram name="${mark()}" />` })
    return `${kind === 'deck' ? '---\n\n' : ''}${marks} On ${name}`
  }

  const hide = () => `<!-- slide: this${choose('', '', '', ' 2')}, hide${choose('', ' only', ' only')} -->`

  const directive = () =>
    choose(
      () => `<!-- slide: title ${phrase(2)} -->`,
      () => `<!-- slide: question ${phrase(4)}? -->`,
      () => `<!-- slide: this${choose('', '', ' 2')}, ${choose('title', 'question')} ${phrase(2)} -->`,
      () => `<!-- slide: break${maybe(2, () => ` ${phrase(2)}`)} -->`,
      () => `<!-- slide: ${choose('together', 'this, together', 'this, text', 'pause', 'key', 'night')} -->`,
      () => `<!-- slide: ${choose('skip', 'text')} -->\n\n${paragraph()}`,
      () => choose('---', scene(), `<!-- slide: end -->\n\n${sentence()}`, '<!-- slide: layout bullets -->'),
    )()

  const block = () =>
    choose(
      paragraph,
      paragraph,
      paragraph,
      paragraph,
      () => repeat(16, () => `- ${sentence()}`),
      () => repeat(14, () => `1. ${phrase(12)}${maybe(5, () => `\n   - ${phrase(6)}`)}`),
      () => repeat(6, () => `- **${mark()}** – ${phrase(14)}`),
      () => `**${phrase(2)}**\n\n${paragraph()}`,
      table,
      code,
      diagram,
      image,
      note,
      note,
      directive,
      directive,
      directive,
      choose(
        include,
        exercise,
        () => `> ${paragraph()}`,
        () => `$$${mark()} = 1$$`,
        () => repeat(8, image, choose(' ', '\n')),
        () =>
          `<table><tr><th>${mark()}</th></tr>${repeat(24, () => `<tr><td>${phrase(3)}</td></tr>`, choose('', '\n'))}</table>`,
        () => `<ul>${repeat(20, () => `<li>${phrase(10)}</li>`, '')}</ul>`,
        () => `${phrase(4)}?\n\n- [x] ${phrase(2)}\n- [ ] ${phrase(2)}${maybe(2, () => `\n\nAnswer: ${phrase(4)}.`)}`,
        () =>
          `::: ${choose('challenge', 'solution', 'keypoints')}\n${maybe(2, () => `## ${phrase(2)}\n\n`)}${paragraph()}\n:::`,
      ),
    )()

  const writeSection = () => [heading(), ...Array.from({ length: pick(kind === 'outline' ? 3 : 5) }, block)]
  const blocks = Array.from({ length: 2 + pick(3) }, writeSection).flat()
  for (let count = choose(1, 1, 2); count > 0; count--) blocks.splice(1 + pick(blocks.length), 0, hide())

  const key = {
    article: choose('', '', 'font: wide.ttf', 'density: reading', 'density: reading', 'density: slides'),
    extends: 'extends: kubernetes',
    deck: choose('marp: true', 'theme: default\ntransition: fade'),
    outline: 'source: cited.md',
  }[kind]
  const title = choose(`title: ${phrase(1)}`, `title: ${phrase(1)}`, '')
  const opening = kind === 'extends' ? maybe(2, () => `## On ${mark()}\n\n<!-- slide: after one -->\n\n${hide()}`) : ''
  const source = [`---\n${title}\nlang: en\n${key}\n---`, opening, ...blocks, ...definitions]
    .filter(Boolean)
    .join('\n\n')

  const base = `# Base\n\n## One\n\n${phrase(9)}.\n\n## Two\n\n${phrase(9)}.\n\n<!-- note: ${phrase(3)} -->\n`
  const hasDownloads = pick(2) === 0
  const options: CompileOptions = {
    file: kind === 'outline' ? 'a.outline.md' : 'a.md',
    language: 'en',
    base: kind === 'extends' ? { source: base, file: 'base.md' } : undefined,
    deckConfig:
      Object.keys(slides).length > 0 ? { article: 'a.md', output: 'slides.md', language: 'en', slides } : undefined,
    diagrams,
    illustrations,
    findText: address => files.get(address),
    findImage(url) {
      const found = { url: `./images/${url.split('/').at(-1)}`, width: 800, height: url.length % 2 ? 500 : 900 }
      if (!url.startsWith('https:')) return url.startsWith('/') ? { problem: 'not found' } : found
      return hasDownloads ? { ...found, isDownloaded: true } : { problem: 'is remote' }
    },
  }

  return { source: `${source}\n`, options, isOutline: kind === 'outline' }
}
