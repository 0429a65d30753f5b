/** Keeps the words of each table whole, unless that makes it wider. CSS has no such fallback. */
export function fitTableWords(slide: Element): void {
  for (const table of slide.querySelectorAll('table')) {
    table.removeAttribute('data-whole-words')
    const availableWidth = table.offsetWidth

    table.setAttribute('data-whole-words', '')
    if (table.offsetWidth > availableWidth) table.removeAttribute('data-whole-words')
  }
}
