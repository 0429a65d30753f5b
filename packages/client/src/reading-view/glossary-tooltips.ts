/** Shows a term's definition on hover. It is copied from the glossary, so that the page has it only once. */
export function setupGlossaryTooltips(): void {
  document.querySelector('main')!.addEventListener('pointerover', ({ target }) => {
    const link = target instanceof Element ? target.closest<HTMLAnchorElement>('a.term:not([title])') : null
    const entry = link && document.getElementById(link.getAttribute('href')!.slice(1))
    // A heading's definition is the paragraph below it.
    const definition = entry?.closest('.heading')?.parentElement?.querySelector('p') ?? entry
    if (link && definition) link.title = definition.textContent.replace(/\s+/g, ' ').trim()
  })
}
