/** Sets Slidev's highlight classes on the lines of code in an element. */
export function highlightLines(root: Element, isHighlighted: (index: number) => boolean): void {
  root.querySelectorAll('code > .line').forEach(({ classList }, index) => {
    for (const prefix of ['', 'slidev-code-']) {
      classList.toggle(`${prefix}highlighted`, isHighlighted(index))
      classList.toggle(`${prefix}dishonored`, !isHighlighted(index))
    }
  })
}
