// @module-tag slow
import { symlinkSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, it, vi } from 'vitest'
import { buildReadingView, compile } from '#compiler'
import { createSvg } from '../remote-images/image-server.ts'
import { createSampleWebPage, PROSE } from './create-sample-web-page.ts'
import { importWebPage, writePage } from './import-web-page.ts'

const HIDING_STYLES = [
  'display:none',
  'DISPLAY: /* */ n\\6f ne !important; display: block',
  'visibility:hidden',
  'content-visibility:hidden',
  'opacity:0',
  'filter:opacity(0)',
  'position:absolute;left:-9999px',
  'margin-left:-100vw',
  'transform:translateX(-200em)',
  'text-indent:-9999px',
  'position:absolute;clip:rect(0 0 0 0)',
  'clip-path:inset(50%)',
  'height:0;overflow:hidden',
  'width:1px;overflow:hidden',
  'transform:scale(0)',
  'font-size:0',
  'font:0/0 a',
  'color:transparent',
  'color:white',
  'color:oklch(100% 0 0)',
  'color:navy;background:#000080',
  '--ink:#fff;color:var(--ink)',
]

const HIDDEN_MARKUP = [
  '<!-- ZQ -->',
  '<p hidden>ZQ</p>',
  '<div hidden/>ZQ</div>',
  '<template><p>ZQ</p></template>',
  '<input type="hidden" value="ZQ">',
  '<dialog>ZQ</dialog>',
  '<noscript>ZQ</noscript>',
  '<video>ZQ</video>',
  '<font color="FFFFFF">ZQ</font>',
  '<p hidden><math><mi>ZQ</mi></math></p>',
  '<script type="math/tex">x % ZQ</script>',
  '<img hidden src="secret.svg" alt="ZQ">',
  '<svg width="200" height="100"><!-- ZQ --><desc>ZQ</desc><text>Pond</text><text opacity="0">ZQ</text></svg>',
  `<script type="application/ld+json">{"articleBody":"${'ZQ is long. '.repeat(99)}"}</script>`,
  '<a href="file:///home/ZQ/a.html">File</a> <a href="C:\\ZQ\\a.html">Drive</a> <a href="../ZQ/a.html">Folder</a>',
  '<img src="pond.svg" alt="C:\\Users\\ZQ\\pond.png"><img src="file:///home/ZQ/gone.png">',
  '<a href="https://ZQ:ZQ@example.org/">Site</a>',
  '<p><span style="mso-hide:all">ZQ</span></p><div style="mso-element:comment-list"><p>ZQ</p></div>',
  '<p>A<a href="#cmnt1" id="cmnt_ref1">[ZQ]</a></p><div><p><a href="#cmnt_ref1" id="cmnt1">[a]</a>ZQ</p></div>',
  '<img width="16" src="pond.svg" alt="C:\\ZQ\\a.png">',
]

const UNKNOWN_MARKUP = [
  '<details><summary>Answer</summary>ZQ<p>ZQ</p><ul><li>ZQ</li></ul><pre>ZQ</pre><img src="pond.svg" alt="ZQ"></details>',
  '<ul><li>Question<details><summary>Hint</summary>ZQ</details></li><li>Next</li></ul>',
  '<blockquote><p>Quote</p><details><summary>Hint</summary>ZQ</details></blockquote>',
  '<table><tr><th>Cell</th></tr><tr><td><details>ZQ</details></td></tr></table>',
  '<details><h2>ZQ</h2><math><mi>ZQ</mi></math></details>',
  '<details><p>See<sup><a href="#n">1</a></sup></p><ol><li id="n">ZQ</li></ol></details>',
  '<p style="color:#fff;background:url(photo.jpg)">ZQ</p>',
  '<p style="opacity:0;animation:fade 1s">ZQ</p>',
  '<p style="position:absolute;z-index:-1">ZQ</p>',
  '<div role="tabpanel" hidden>ZQ</div>',
  '<div class="collapse">ZQ</div>',
  '<button aria-expanded="false" aria-controls="a">Solution</button><div id="a" hidden>ZQ</div>',
  `<div class="reveal"><aside class="notes">ZQ</aside>${PROSE}</div>`,
  '<p style="filter:blur(8px)">ZQ</p>',
  '<p style="transform:rotateY(180deg);backface-visibility:hidden">ZQ</p>',
  '<div><p>ZQ</p><div style="position:absolute;inset:0;background:#000"></div></div>',
  '<div><img src="pond.svg" alt="ZQ"><i style="position:absolute;width:4em;height:2em;background:red"></i></div>',
  '<style>.a::after{position:absolute;width:100%;height:100%;background:gray}</style><p class="a">ZQ</p>',
  '<img src="pond.svg" alt="ZQ" style="height:50px;object-fit:cover">',
  '<img src="pond.svg" alt="ZQ" style="clip-path:inset(0 20%)">',
  '<div style="height:50px;overflow:hidden"><img src="pond.svg" alt="ZQ"></div>',
  '<div style="width:50px;overflow:hidden"><img src="pond.svg" alt="ZQ" width="99"></div>',
]

const FILES = { 'pond.svg': createSvg('Pond'), 'secret.svg': createSvg('ZQ') }

function importArticle(markup: string, head = '', files = {}) {
  const html = createSampleWebPage(`${PROSE}${markup}<p>Publicafter.</p>`, head)
  return importWebPage(writePage(html, { ...FILES, ...files }))
}

async function expectNoLeak(markup: string, head?: string, files?: object): Promise<void> {
  const result = await importArticle(markup, head, files)

  expect(result.markdown).toContain('Publicafter')
  expect(JSON.stringify(result)).not.toContain('ZQ')
}

describe("what a page doesn't show", () => {
  it.each(HIDDEN_MARKUP)('is left out: %s', markup => expectNoLeak(markup))

  it.each(HIDING_STYLES)('is left out with the style %s', async style => {
    const markup = '<div class="a"><b>ZQ</b></div>'

    await expectNoLeak(`<div style="${style}"><b>ZQ</b></div>`)
    await expectNoLeak(markup, `<style>article > .a { ${style} }</style>`)
    await expectNoLeak(markup, '<link rel="stylesheet" href="../css/a.css?v=1">', {
      '../css/a.css': '@import "b.css";',
      '../css/b.css': `@import "a.css"; @media screen and (width > 600px) { article { .a { ${style} } } }`,
    })
  })

  it.each([
    '#b { display: none } .a.a.a { display: block }',
    '.a:not(:focus) { display: none }',
    'article h1 ~ p ~ .a { display: none }',
    'p:nth-last-child(2) { display: none }',
    'p:nth-of-type(2) { display: none }',
    '.md\\:gone { display: none }',
    'b { color: red; ; oops } .a { display: none',
    '@layer base { #b { display: block } } .a { display: none }',
  ])('is left out by the rules %s', css => expectNoLeak('<p id="b" class="a md:gone">ZQ</p>', `<style>${css}</style>`))

  it('is left out by a common class if a stylesheet is remote', () =>
    expectNoLeak('<p class="d-none">ZQ</p>', '<link rel="stylesheet" href="https://example.org/a.css">'))

  it.each([
    '@media print { .a { display: none } }',
    '@media (max-width: 600px) { .a { display: none } }',
    '.a { display: none } article .a { display: block }',
    '.a ~ p b, h2 ~ .a { display: none }',
    '.a::before, .a:hover { display: none }',
    '.a { visibility: hidden; font-size: 0 } .a b { visibility: visible; font-size: 1rem }',
    'body { background: #111; color: white }',
    ':root { color-scheme: dark; color: white }',
    'body { opacity: 0 }',
    '.a { color: transparent; background: linear-gradient(red, blue); background-clip: text }',
  ])("doesn't include the text under %s", async css => {
    const { markdown } = await importArticle('<p class="a"><b>Shown</b></p>', `<style>${css}</style>`)

    expect(markdown).toContain('**Shown**')
    expect(markdown).not.toContain('hide start')
  })
})

it.each(UNKNOWN_MARKUP)('hides and lists what a page may not show: %s', async markup => {
  const { markdown, omissions } = await importArticle(markup)
  const deck = compile(markdown, { file: 'page.md' }).text
  const readingView = JSON.stringify(buildReadingView(markdown, { file: 'page.md' }))

  expect(markdown).toContain('ZQ')
  expect(omissions).toContain('slide: hide start')
  expect(readingView).toContain('Publicafter')
  expect(deck + readingView + omissions).not.toContain('ZQ')
})

it.each([
  '<div style="width:99px;height:50px;overflow:hidden"><img src="pond.svg" style="width:99px;height:50px"></div>',
  '<div style="height:100vh;overflow:hidden"><img src="pond.svg" style="height:auto;object-fit:cover"></div>',
  '<div><img src="pond.svg"><div style="position:absolute;inset:0;background:#0003"></div></div>',
])('shows an image that is neither cropped nor covered: %s', async markup => {
  const { markdown } = await importArticle(markup)

  expect(markdown).toContain('![](1.svg)')
  expect(markdown).not.toContain('hide start')
})

it.each(['{{#include a.txt}}', '--8&lt;-- "a.txt"', '{! a.txt !}'])('includes no file for the code %s', async code => {
  const { markdown } = await importArticle(`<pre class="language-js">${code}</pre>`)
  const findText = vi.fn()
  const { text, warnings, notices } = compile(markdown, { file: 'page.md', findText })

  expect(findText).not.toHaveBeenCalled()
  expect(text).toContain('a.txt')
  expect([...warnings, ...notices]).toEqual([])
})

it("reads no image outside the page's folder", async () => {
  const html = createSampleWebPage(
    `${PROSE}<img src="../a.svg"><img src="%2e%2e/a.svg"><img src="/a.svg"><img src="link.svg">`,
  )
  const page = writePage(html, { '../a.svg': createSvg('ZQ') })
  symlinkSync(join(dirname(page), '../a.svg'), join(dirname(page), 'link.svg'))

  const { images, omissions } = await importWebPage(page)

  expect(images).toEqual([])
  expect(omissions).toContain("link.svg, because it is missing, or outside the page's folder")
})
