/** Rewrites the markup of site generators and old pages in the form that Markdown has. */

const HEADINGS = 'h1, h2, h3, h4, h5, h6'
const LINE_NUMBERS = '.gutter, .rouge-gutter, .linenos, pre .lineno, pre .ln, .lntd:has(.lnt)'
const RE_LANGUAGE = /(?:^|\s)(?:language-|lang-|hl-|highlight-(?:source-)?(?!er)|sourceCode |brush: ?)([\w+#-]+)/
const RE_NO_LANGUAGE = /^(?:plaintext|default|none|fallback)$/

function renameElement(element: Element, name: string): void {
  const renamed = element.ownerDocument.createElement(name)
  for (const { name, value } of element.attributes) renamed.setAttribute(name, value)
  for (const child of [...element.childNodes]) renamed.append(child)
  element.replaceWith(renamed)
}

/** Puts sections below the title. defuddle would merge the first two levels. */
function demoteHeadings(body: Element, title?: Element): void {
  const headings = [...body.querySelectorAll('h1, h2, h3, h4, h5')].filter(heading => heading !== title)
  if (!headings.some(({ localName }) => localName === 'h1')) return

  for (const heading of headings) renameElement(heading, `h${Number(heading.localName[1]) + 1}`)
}

/** Markdown has no table that holds sections, code blocks or other tables. */
function unwrapLayoutTables(body: Element): void {
  const blocks = [...body.querySelectorAll('table :is(table, h1, h2, h3, pre)')]
  const tables = new Set(blocks.map(block => block.parentElement!.closest('table')))
  const parts = [...body.querySelectorAll('table, thead, tbody, tfoot, tr, td, th, caption')]

  for (const part of parts.filter(part => tables.has(part.closest('table')))) renameElement(part, 'div')
}

function labelCode(pre: Element): void {
  const code = pre.querySelector('code') ?? pre
  const wrapper = pre.parentElement?.closest('div:is([class*="language-"], [class*="highlight-"], [class*=" hl-"])')
  const classes = [code, pre, wrapper].map(element => element?.getAttribute('class')).join(' ')

  const language = code.getAttribute('data-lang') ?? pre.getAttribute('data-language') ?? RE_LANGUAGE.exec(classes)?.[1]
  if (language && !RE_NO_LANGUAGE.test(language)) code.setAttribute('data-lang', language)

  // A word in the frame of a code block names its language or its role, and starts no section.
  const label = pre.previousElementSibling
  const word = label?.matches(HEADINGS) ? label.textContent.trim().toLowerCase() : ''
  if (!/^\w+$/.test(word) || !pre.parentElement!.matches('div[class*="code"]')) return
  if (word === language) label!.remove()
  else renameElement(label!, 'p')
}

/** Other buttons are removed, but these are part of a sentence, or the title of a section that they open. */
function unwrapButtons(body: Element): void {
  for (const button of body.querySelectorAll('button')) {
    const isTitle = button.closest(HEADINGS)?.textContent.trim() === button.textContent.trim()
    if (isTitle || button.closest('p') || button.querySelector(HEADINGS)) renameElement(button, 'span')
  }
}

export function normalizeMarkup(body: Element, title?: Element): void {
  for (const reading of body.querySelectorAll('rt')) reading.replaceWith(`(${reading.textContent})`)
  unwrapButtons(body)
  for (const gutter of body.querySelectorAll(LINE_NUMBERS)) gutter.remove()
  body.querySelectorAll('pre').forEach(labelCode)
  demoteHeadings(body, title)
  unwrapLayoutTables(body)
}
