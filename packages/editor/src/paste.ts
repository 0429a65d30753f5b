import { translate } from './i18n.ts'
import { openFiles } from './open-files.ts'
import { callWorker } from './worker/client.ts'

/** HTML that word processors produce and syntax highlighters don't. */
const RE_STRUCTURE = /<(?:h[1-6]|li|table)\b|mso-list/i
const RE_MARKDOWN = /^#{1,6} /m
const RE_ONLY_URL = /^https?:\/\/\S+$/i

/** Opens pasted text. Rich text from Word, Google Docs and similar keeps its headings and lists. */
export async function openPastedText(plain: string, html: string): Promise<void> {
  const isRichText = RE_STRUCTURE.test(html) && !RE_MARKDOWN.test(plain)
  const text = isRichText ? await callWorker('markdown', { html }) : plain.trim()
  const file = { path: 'lesson.md', bytes: new TextEncoder().encode(text || translate('new-article')) }

  // Like a dropped link, a URL has no file to open, so the editor explains how to import its page.
  await openFiles(RE_ONLY_URL.test(text) ? [] : [file])
}

/** Opens the clipboard's content for the Paste button, which has no paste event to read from. */
export async function openClipboard(): Promise<void> {
  const items = await navigator.clipboard.read().catch((error: unknown) => {
    // The user or the browser denied access.
    if (error instanceof DOMException) return []
    throw error
  })
  const readText = async (type: string) => {
    const item = items.find(({ types }) => types.includes(type))
    return item ? (await item.getType(type)).text() : ''
  }
  await openPastedText(await readText('text/plain'), await readText('text/html'))
}
