import { readCopiedCode } from '../shared/read-copied-code.ts'
import { createButton } from './create-button.ts'

const CONFIRMATION_MS = 2000

/** The clipboard API needs HTTPS, which a classroom's own server may lack. */
async function copyText(text: string, button: HTMLElement): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text)
    return true
  } catch {
    const field = Object.assign(document.createElement('textarea'), { value: text, readOnly: true })
    button.after(field)
    field.select()
    const isCopied = document.execCommand('copy')
    field.remove()
    button.focus()
    return isCopied
  }
}

/** It is outside the block, so that it doesn't scroll with long lines. */
function addCopyButton(pre: HTMLElement, words: Record<string, string>): void {
  const status = Object.assign(document.createElement('span'), { role: 'status' })
  const button = createButton('', () => void copy())
  button.title = button.ariaLabel = words.copy!
  let timer: ReturnType<typeof setTimeout> | undefined

  async function copy(): Promise<void> {
    if (!(await copyText(readCopiedCode(pre), button))) return

    status.textContent = words.copied!
    clearTimeout(timer)
    timer = setTimeout(() => (status.textContent = ''), CONFIRMATION_MS)
  }

  const holder = Object.assign(document.createElement('div'), { className: 'copy-code' })
  holder.append(status, button)
  pre.before(holder)
}

/** Skips the code of a question, and a command that waits for its Run button. */
export function setupCopyButtons(words: Record<string, string>): void {
  for (const pre of document.querySelectorAll<HTMLElement>('main pre:not(:is(.which, .prompt, .picture) *)'))
    addCopyButton(pre, words)
}
