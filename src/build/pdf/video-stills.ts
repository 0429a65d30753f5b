import type { Page } from 'playwright-core'

const SEEK_TIMEOUT_MS = 60_000

/**
 * Replaces each video with its middle frame, since many start black. A video that can't be played is replaced with its
 * label.
 * @param page the page to print
 */
export async function replaceVideosWithStills(page: Page): Promise<void> {
  await page.evaluate(
    timeout =>
      Promise.all(
        [...document.querySelectorAll('video')].map(async video => {
          const label = video.getAttribute('aria-label') ?? ''
          const { offsetWidth: width, offsetHeight: height } = video
          const waitFor = (event: string) =>
            new Promise<void>((resolve, reject) => {
              video.addEventListener(event, () => resolve(), { once: true })
              // With `<source>` children, the error event fires on the last of them.
              for (const source of [video, ...video.querySelectorAll('source:last-of-type')])
                source.addEventListener('error', () => reject(new Error('no video')), { once: true })
              setTimeout(reject, timeout, new Error('no video'))
            })
          const url = video.currentSrc || video.src
          const canvas = document.createElement('canvas')
          try {
            // Seeking works in every browser and with every server only if the whole file is loaded.
            const blob = await fetch(url).then(response => response.blob())
            const loaded = waitFor('loadeddata')
            video.removeAttribute('autoplay')
            video.preload = 'auto'
            video.src = URL.createObjectURL(blob)
            await loaded
            video.pause()
            const seeked = waitFor('seeked')
            video.currentTime = Number.isFinite(video.duration) ? video.duration / 2 : 0
            await seeked
            Object.assign(canvas, { width: video.videoWidth, height: video.videoHeight })
            canvas.getContext('2d')!.drawImage(video, 0, 0)
            const image = new Image()
            image.src = canvas.toDataURL('image/jpeg', 0.9)
            image.alt = label
            image.dataset.video = url
            image.className = video.className
            image.style.cssText = `${video.style.cssText}; width: ${width}px; height: ${height}px; object-fit: contain`
            await image.decode()
            video.replaceWith(image)
          } catch {
            const fallback = document.createElement('p')
            fallback.textContent = label
            fallback.dataset.video = url
            fallback.style.cssText = `display: grid; place-items: center; width: ${width}px; height: ${height}px`
            video.replaceWith(fallback)
          }
        }),
      ),
    SEEK_TIMEOUT_MS,
  )
}
