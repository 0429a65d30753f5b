import { Buffer } from 'node:buffer'
import { truncateSync } from 'node:fs'
import { describe, expect, it, vi } from 'vitest'
import { buildReadingView } from '#compiler'
import { detectFormat } from '../../src/import/detect-format.ts'
import { createSvg } from '../remote-images/image-server.ts'
import { createSampleWebPage, PROSE } from './create-sample-web-page.ts'
import { importWebPage, writePage } from './import-web-page.ts'

const MATHJAX = '<script src="https://example.org/mathjax.js"></script>'
/** defuddle drops it. */
const ASIDE = '<aside>Toads lay their eggs in long strings instead of clumps.</aside>'

function importArticle(markup: string, head = '', files = {}) {
  return importWebPage(writePage(createSampleWebPage(`${PROSE}${markup}${PROSE}`, head), files))
}

it('writes the title once, with the author, date and language', async () => {
  const head =
    '<meta name="author" content="Pond Club"><meta property="article:published_time" content="2024-03-01T10:00:00Z">'
  const { markdown } = await importArticle('<h1>Eggs</h1><p>Clumps.</p><h2>Jelly</h2>', head)

  expect(markdown).toMatch(
    /^---\ntitle: "Frogs"\nauthor: "Pond Club"\ndate: "2024-03-01"\nlang: "en-GB"\n---\n\nFrogs lay/,
  )
  expect(markdown).toContain('\n## Eggs\n\nClumps.\n\n### Jelly\n')
  expect(markdown).not.toMatch(/cookies|Home|Pond School/)
})

it('leaves out the date of a page that has none', async () => {
  const { markdown } = await importArticle(
    '',
    '<meta property="article:published_time" content="0001-01-01T00:00:00Z">',
  )

  expect(markdown).not.toContain('date:')
})

it("keeps an article and its margin notes in an element with a sidebar's class", async () => {
  const page = writePage(
    `<div class="page sidebar"><nav>Next chapter</nav>${PROSE}${ASIDE}<div>${PROSE}${PROSE}</div></div>`,
  )
  const { markdown } = await importWebPage(page)

  expect(markdown).toMatch(/^Frogs lay.*Toads lay/s)
})

it.each([
  ['<p>Pick <select><option>Frog</option></select></p>', 'form fields'],
  ['<ol type="a"><li>Frog</li></ol>', 'letters and Roman numerals'],
])('lists what Markdown lacks for %s', async (markup, omission) => {
  expect((await importArticle(markup)).omissions).toContain(omission)
})

describe('the markup of an article', () => {
  it.each([
    [
      '<div class="language-python highlighter-rouge"><pre><code>if a:\n  b &lt; 1</code></pre></div>',
      '```python\nif a:\n  b < 1\n```',
    ],
    ['<p>So \\(a_1\\) costs $5 or $6.</p><p>$$x^2$$</p>', 'So $a_1$ costs &#x24;5 or &#x24;6.\n\n$$x^2$$'],
    [
      '<ul><li>If <script type="math/tex">a<b</script> then 1<sup>er</sup>.</li></ul>',
      '- If $a< b$ then 1<sup>er</sup>.',
    ],
    ['<p><math display="block"><mfrac><mi>a</mi><mi>b</mi></mfrac></math></p>', '$$\\frac{a}{b}$$'],
    [
      '<p>A <span class="katex"><math><annotation encoding="application/x-tex">\\pi</annotation></math><span>π</span></span> b</p>',
      'A $\\pi$ b',
    ],
    [
      '<table><caption>Sizes</caption><tr><th>A</th><th>B</th></tr><tr><td>\\(|x|\\)</td><td><p>c</p><p>d</p></td></tr></table>',
      '| A | B |\n| - | - |\n| $\\vert x\\vert$ | c<br>d |\n\nTable: Sizes',
    ],
    ['<table><tr><th>A</th><th>B</th></tr><tr><td colspan="2">Both</td></tr></table>', '<td colspan="2">Both</td>'],
    ['<figure><img src="a.svg" alt="Pond"><figcaption>A pond</figcaption></figure>', '![Pond](1.svg)\n\n*A pond*'],
    ['<p>So \\[a\\] holds.</p>', 'So\n\n$$a$$\n\nholds.'],
    ['<p><math><mi>n</mi><mo>−<!-- minus --></mo><mn>1</mn></math></p>', '$n - 1$'],
    ['<p>If <d-math>a_1</d-math></p><d-math block>b_2</d-math>', 'If $a_1$\n\n$$b_2$$'],
    ['<pre>a <math><mo>←</mo></math> <d-math>b_2</d-math></pre>', 'a ← b_2'],
    ['<pre class="notranslate r"><span class="c">a</span></pre>', '```r\na'],
    ['<div class="highlight-python3"><pre>a</pre></div>', '```python\na'],
    ['<pre><code class="language-exercise">a</code></pre>', '```\na'],
    ['<div class="codewrapper"><h3>BASH</h3><pre class="sourceCode bash">ls</pre></div>', 'later.\n\n```bash\nls'],
    ['<p>10<span style="vertical-align:super">3</span> <span style="font-weight:700">ml</span></p>', '10³ **ml**'],
    ['<p>It is <span style="text-decoration:line-through">not</span> wet.</p>', '<del>not</del>'],
    ['<h2><span style="margin-right:1em">1.2</span><span>Eggs</span></h2>', '## 1.2 Eggs'],
    ['<h2><button>Exercise</button></h2><p>Press <button>Run</button>.</p>', '## Exercise\n\nPress Run.'],
    ['<p>Legs: <img src="tick.png" width="16" alt="yes"></p>', 'Legs: yes'],
    ['<p>Eggs do <span class="tag">not</span> sink in a pond.</p>', 'do not sink'],
    ['<p>A<a href="#FOOT1"><sup>1</sup></a></p><div id="FOOT1"><p>Mostly.</p></div>', '[^1]: Mostly.'],
    ['<p>See <a href="../b.html">this page</a> too.</p>', '[this page](https://example.org/b.html)'],
  ])('converts %s', async (markup, expected) => {
    const head = `${MATHJAX}<link rel="canonical" href="https://example.org/a/">`
    const { markdown } = await importArticle(markup, head, { 'a.svg': createSvg('Pond') })

    expect(markdown).toContain(expected)
  })

  it('keeps footnotes', async () => {
    const reference = '<p>Eggs float.<sup id="fnref:a"><a href="#fn:a" class="footnote">1</a></sup></p>'
    const notes = '<div class="footnotes"><ol><li id="fn:a"><p>Mostly. <a href="#fnref:a">↩</a></p></li></ol></div>'
    const { markdown } = await importWebPage(writePage(createSampleWebPage(reference + PROSE + notes)))

    expect(markdown).toContain('Eggs float.[^1]\n')
    expect(markdown).toMatch(/later\.\n\n\[\^1\]: Mostly\.\n$/)
  })
})

it.each([
  '&lt;!-- slide: hide --&gt;',
  'Speaker notes: a',
  '<b>Speaker notes</b>: a',
  'Note: a',
  '%% a %%',
  '{{ a }}',
  '[12] [3, 4](a) [5]: b',
  '$$a$$',
])('keeps %s as text', async text => {
  const { markdown } = await importArticle(`<h2>Eggs</h2><hr><p>${text}</p><p>Next.</p><hr>`)
  const { passages } = buildReadingView(markdown, { file: 'page.md' })
  const html = passages.map(({ leadHtml, bodyHtml }) => leadHtml + bodyHtml).join('')

  expect(html).toContain(/slide: hide|Speaker notes/.exec(text)?.[0] ?? text)
  expect(html).toContain('Next.')
})

describe('what defuddle drops', () => {
  it('is kept inside the article', async () => {
    const { markdown } = await importArticle(`${ASIDE}<form><label>How many legs?</label></form>`)

    expect(markdown).toContain('long strings instead of clumps.\n\nHow many legs?')
  })

  it('is kept if its words are also elsewhere', async () => {
    const { markdown } = await importArticle(`<p>Toads lay their eggs in long strings instead of clumps.</p>${ASIDE}`)

    expect(markdown.match(/Toads/g)).toHaveLength(2)
  })

  it('is kept if it is much of the page', async () => {
    const exercises = Array.from(
      { length: 20 },
      (_, index) => `<div class="widget"><a href="https://example.org/">Count pond ${index}</a></div>`,
    )
    const { markdown } = await importWebPage(writePage(`<article>${PROSE}</article>${exercises.join('')}`))

    expect(markdown.match(/Count pond/g)).toHaveLength(20)
  })

  it('is listed after the article', async () => {
    const page = writePage(`<article><h2>Eggs</h2><h2>Legs</h2>${PROSE.repeat(20)}</article><div>Buy our book</div>`)
    const { markdown, omissions } = await importWebPage(page)

    expect(markdown).not.toContain('Buy')
    expect(omissions).toContain('no part of the article, under "Legs"')
  })
})

it.each([
  '<img src="small.svg" srcset="small.svg 400w, page_files/a%20b.svg 800w">',
  '<img src="data:image/gif;base64,R0lGOD" data-src="page_files/a b.svg">',
  '<img src="small.svg"><noscript><img src="page_files/a b.svg"></noscript>',
  `<img src="data:image/svg+xml;base64,${btoa(createSvg('Large'))}">`,
  '<svg viewBox="0 0 200 100" onload="a()"><linearGradient id="a"/><text>Large</text></svg><svg width="16"></svg>',
])('saves the image of %s', async markup => {
  const files = { 'small.svg': createSvg('Small'), 'page_files/a b.svg': createSvg('Large') }
  const { markdown, images } = await importArticle(markup, '', files)

  expect(markdown).toContain('![](1.svg)')
  expect(images).toEqual([expect.stringContaining('>Large<')])
  expect(images[0]).not.toMatch(/onload|lineargradient/)
})

it.each([
  Buffer.from('<META CHARSET="ISO-8859-1"><p>caf\xE9', 'latin1'),
  Buffer.from(
    '<!-- <meta charset="koi8-r"> --><meta http-equiv="Content-Type" content="text/html; charset=latin1">caf\xE9',
    'latin1',
  ),
  Buffer.from('\uFEFF<meta charset="latin1">café', 'utf16le'),
  Buffer.from('café'),
])('reads the declared charset (%#)', async bytes => {
  expect((await importWebPage(writePage(bytes))).markdown).toBe('café\n')
})

it.each([
  [Buffer.from('caf\xE9', 'latin1'), 'declares no charset'],
  ['<meta charset="pond">a', 'charset "pond" is unknown'],
  [
    '<div id="app">Loading…</div><noscript>You need to enable JavaScript to run this app.</noscript><script src="a.js"></script>',
    'until its scripts run',
  ],
  ['', 'shows no text'],
  ['<p>'.repeat(250_000), 'more than 250,000 elements'],
  ['<div>'.repeat(999), 'nested more than'],
])('explains a page that it cannot read (%#)', async (html, message) => {
  await expect(importWebPage(writePage(html))).rejects.toThrow(message)
})

it('reads XHTML with its own charset and empty elements', async () => {
  const xml = '<?xml version="1.0" encoding="ISO-8859-1"?><html><head><title/></head><body>caf\xE9</body></html>'
  const page = writePage('', { 'a.xhtml': Buffer.from(xml, 'latin1') })

  expect((await importWebPage(page.replace('page.html', 'a.xhtml'))).markdown).toBe('café\n')
})

it('refuses a web archive, whose styles are encoded', async () => {
  const page = writePage('', { a: 'MIME-Version: 1.0\nContent-Type: multipart/related\n\n<html><p style=3D"">' })

  await expect(detectFormat(page.replace('page.html', 'a'))).rejects.toThrow('save it as a complete page')
})

it('refuses a page over 20 MB', async () => {
  const page = writePage('')
  truncateSync(page, 20_000_001)

  await expect(importWebPage(page)).rejects.toThrow('larger than 20 MB')
})

it('prints nothing for invalid metadata', async () => {
  using error = vi.spyOn(console, 'error')
  using warn = vi.spyOn(console, 'warn')
  await importArticle('', '<script type="application/ld+json">{</script><meta property="og:url" content="::">')

  expect([...error.mock.calls, ...warn.mock.calls]).toEqual([])
})
