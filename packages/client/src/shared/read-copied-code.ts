/** Returns what a code block's Copy button takes: a session's commands, or else all of the code. */
export function readCopiedCode(pre: HTMLElement | null | undefined): string {
  if (!pre) return ''
  if (pre.dataset.commands) return decodeURIComponent(pre.dataset.commands)

  const code = pre.cloneNode(true) as HTMLElement
  for (const badge of code.querySelectorAll('.callout')) badge.remove()
  return code.textContent
}
