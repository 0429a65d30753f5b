/** Generates articles with a `slide: this, hide only`. Releases' results for them are recorded: don't change it. */
const WORDS = 'queue worker retries slowly every message with its own deadline and a much larger budget'.split(' ')

/** Each sentence, item, row, line and image has a marker such as `m12m`. */
export function createHidingArticle(seed: number): string {
  let state = seed * 7919 + 1
  let count = 0
  let footnotes = ''
  const pick = (limit: number) => (state = (state * 48271) % 2147483647) % limit
  const choose = <T>(...options: T[]) => options[pick(options.length)]!
  const repeat = (max: number, create: () => string, separator = '\n') =>
    Array.from({ length: 1 + pick(max) }, create).join(separator)
  const mark = () => `m${count++}m`
  const phrase = (max: number) => `The ${mark()} ${repeat(max, () => choose(...WORDS), ' ')}`
  const footnote = () => {
    const id = count
    footnotes += `\n\n[^${id}]: ${phrase(40)}.`
    return `[^${id}]`
  }
  const ending = () =>
    choose(
      footnote,
      () => ' in this case',
      () => ' as @fig-a shows',
      ...Array.from({ length: 9 }, () => () => ''),
    )()
  const sentence = () => `${phrase(22)}${ending()}.`
  const paragraph = () => repeat(4, sentence, ' ')
  const list = () => repeat(16, () => `- ${phrase(12)}${ending()}`)
  const block = () =>
    choose(
      paragraph,
      paragraph,
      paragraph,
      list,
      list,
      () => repeat(6, () => `1. **${mark()}** – ${phrase(9)}`),
      () => repeat(4, () => `- **${choose('', 'Up to ')}${pick(90)}%** ${phrase(6)}`),
      () => `| Name | Count |\n| - | - |\n${repeat(18, () => `| ${phrase(3)} | ${pick(99)} |`)}`,
      () => `\`\`\`js\n${repeat(choose(4, 40), () => `call(${mark()})`)}\n\`\`\``,
      () => `> ${sentence()}`,
      () => `![${phrase(8)}](${mark()}.png)${choose('', '{#fig-a}', `\n\n*Source: ${mark()}*`)}`,
      () => `![](${mark()}.png) ![](${mark()}.png)<br>\n${sentence()}`,
      () => `### ${phrase(2)}`,
      () => `---\n\n## ${phrase(2)}`,
    )()
  const blocks = Array.from({ length: 2 + pick(6) }, block)
  blocks.splice(pick(blocks.length), 0, `<!-- slide: this${choose('', '', '', ' 2')}, hide only -->`)
  const key = choose(
    '',
    '',
    '',
    'font: wide.ttf',
    'marp: true',
    'density: reading',
    'Density: slides',
    'subtitle: Queue',
  )
  return `---\ntitle: Talk\nlang: en\n${key}\n---\n\n## Start\n\n${blocks.join('\n\n')}\n\n## End\n\nBye.${footnotes}\n`
}

export function listMarkers(text: string): string[] {
  return [...new Set(text.match(/\bm\d+m\b/g))]
}

/** Content that releases have measured or grouped differently. */
const VARIANTS: ((source: string) => string)[] = [
  source => source,
  source => source.replace(/\b(?:worker|message|deadline|budget)\b/g, '`--max-$&-count`'),
  source => source.replace(/ (?:worker|retries|every|message|deadline|larger|budget)\b/g, 'メッセージの処理期限を'),
  source => source.replaceAll('```js', '```js [queue.js]'),
  source => source.replaceAll('| Name | Count |', '| Name of the queue that the worker reads | Count of all retries |'),
  source => source.replace(/^- The (m\d+m) (.*)/gm, '- **$1**: $2. Then $2. Then $2. Then $2.'),
  source => source.replace(/^> (.*)\.$/gm, '## Check\n\n$1?\n\n- [x] Yes\n- [ ] No'),
]

/** Like `createHidingArticle`, with more kinds of content, and a third of the directives without `only`. */
export function createVariedHidingArticle(seed: number): string {
  const source = VARIANTS[seed % VARIANTS.length]!(createHidingArticle(1000 + seed))
  return seed % 3 === 0 ? source.replace('hide only', 'hide') : source
}

/** Like `createVariedHidingArticle`. Odd seeds have remote images, which `seed % 4 === 1` has downloaded. */
export function createDownloadingArticle(seed: number) {
  const varied = createVariedHidingArticle(500 + seed)
  const source = seed % 2 === 0 ? varied : varied.replace(/\((m\d+m\.png)\)/g, '(https://example.org/$1)')

  function findImage(url: string) {
    const image = { url: `./images/${url.split('/').at(-1)}`, width: 800, height: 500 }
    if (!url.startsWith('https:')) return image
    return seed % 4 === 1 ? { ...image, isDownloaded: true } : { problem: 'is remote' }
  }

  return { source, findImage }
}
