const INDENT = '    '

function countLists(element: Element | null): number {
  const list = element?.closest('ul, ol')
  return list ? 1 + countLists(list.parentElement) : 0
}

/** Converts rendered speaker notes to plain text, with formulas as TeX. */
export function convertNotesToText(html: string): string {
  const { body } = new DOMParser().parseFromString(html, 'text/html')

  // The slide shows the diagram, so its source only gets in the speaker's way.
  for (const summary of body.querySelectorAll('details > summary')) {
    if (summary.textContent === 'Mermaid') summary.parentElement!.remove()
  }
  for (const media of body.querySelectorAll('img, video, audio, iframe'))
    media.replaceWith(media.getAttribute('alt') ?? media.ariaLabel ?? '')
  body.querySelectorAll('.katex').forEach(math => math.replaceWith(math.querySelector('annotation')?.textContent ?? ''))

  for (const link of body.querySelectorAll('a[href^="http"], a[href^="mailto:"]')) {
    const address = link.getAttribute('href')!.replace(/^mailto:/, '')
    if (![address, `${address}/`].some(url => url.endsWith(`//${link.textContent}`) || url === link.textContent))
      link.after(` (${address})`)
  }

  for (const list of body.querySelectorAll('ul, ol')) {
    for (const [index, item] of [...list.children].entries()) {
      const marker = list instanceof HTMLOListElement ? `${list.start + index}. ` : '• '
      ;(item.querySelector(':scope > p:first-child') ?? item).prepend(
        INDENT.repeat(countLists(list.parentElement)) + marker,
      )
    }
  }
  body.querySelectorAll('p, pre, hr').forEach(block => block.after('\n'))
  for (const table of body.querySelectorAll('table')) table.replaceWith(formatTable(table))
  body.querySelectorAll('br').forEach(replaceLineBreak)

  return body.textContent.replaceAll(/\n{3,}/g, '\n\n').trim()
}

/** A browser ignores the white space after a `<br>`. */
function replaceLineBreak(lineBreak: Element): void {
  const next = lineBreak.nextSibling
  if (next instanceof Text) next.data = next.data.trimStart()
  lineBreak.replaceWith(`\n${INDENT.repeat(countLists(lineBreak))}`)
}

/** Returns one line per row. */
function formatTable(table: Element): string {
  const rows = Array.from(table.querySelectorAll('tr'), row => Array.from(row.children, formatCell).join(' | '))
  return `${rows.join('\n')}\n`
}

function formatCell(cell: Element): string {
  for (const lineBreak of cell.querySelectorAll('br')) lineBreak.replaceWith(' ')
  return cell.textContent.replaceAll('\n', ' ').trim()
}
