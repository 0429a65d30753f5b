const waitForFrame = () => new Promise(requestAnimationFrame)

/** Layout starts the font requests, and resize observers run at the end of a frame, so this waits for a second one. */
export async function waitForPaint(): Promise<void> {
  await waitForFrame()
  await waitForFrame()
}

/**
 * Waits until fonts and images have loaded and the DOM has stopped changing. Counting clicks adds pages, and components
 * adapt to their measured size, so this can take several rounds.
 */
export async function waitUntilSettled(): Promise<void> {
  let hasChanged = true
  const observer = new MutationObserver(() => (hasChanged = true))
  observer.observe(document.body, { subtree: true, childList: true, attributes: true, characterData: true })
  while (hasChanged || document.fonts.status === 'loading') {
    hasChanged = false
    await waitForPaint()
    const loading = [...document.images].filter(image => !image.complete)
    await Promise.allSettled([document.fonts.ready, ...loading.map(image => image.decode())])
    hasChanged ||= loading.length > 0
  }
  observer.disconnect()

  // An SVG image has `decode`, but no `complete`.
  const photos = [...document.querySelectorAll<HTMLImageElement>('.svg-drawing image')]
  await Promise.allSettled(photos.map(photo => photo.decode()))
}
