import { isSavingData } from '../site/offline-copies.ts'

/** Loads what printing can't wait for: the fonts that only a figure uses, and some files. Failures are left to printing. */
export async function preloadForPrint(urls: readonly string[], textByUrl: Map<string, string>): Promise<void> {
  if (isSavingData()) return

  async function preloadText(url: string): Promise<void> {
    const response = await fetch(url, { priority: 'low' })
    if (response.ok) textByUrl.set(url, await response.text())
  }

  await Promise.allSettled([...urls.map(preloadText), ...[...document.fonts].map(font => font.load())])
}
