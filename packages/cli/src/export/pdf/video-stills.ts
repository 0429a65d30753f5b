import type { Page } from 'playwright-core'

const SEEK_TIMEOUT_MS = 60_000

/** Runs in the page. */
async function replaceVideos(timeout: number): Promise<void> {
  function waitFor(video: HTMLVideoElement, event: string): Promise<void> {
    return new Promise((resolve, reject) => {
      video.addEventListener(event, () => resolve(), { once: true })
      // With `<source>` children, the error event fires on the last of them.
      for (const source of [video, ...video.querySelectorAll('source:last-of-type')])
        source.addEventListener('error', () => reject(new Error('no video')), { once: true })
      setTimeout(reject, timeout, new Error('no video'))
    })
  }

  async function captureMiddleFrame(video: HTMLVideoElement, url: string): Promise<string> {
    // Seeking works in every browser and with every server only if the whole file is loaded.
    const blob = await fetch(url).then(response => response.blob())
    const loaded = waitFor(video, 'loadeddata')
    video.removeAttribute('autoplay')
    video.preload = 'auto'
    video.src = URL.createObjectURL(blob)
    await loaded

    video.pause()
    const seeked = waitFor(video, 'seeked')
    video.currentTime = Number.isFinite(video.duration) ? video.duration / 2 : 0
    await seeked

    const canvas = document.createElement('canvas')
    Object.assign(canvas, { width: video.videoWidth, height: video.videoHeight })
    canvas.getContext('2d')!.drawImage(video, 0, 0)
    return canvas.toDataURL('image/jpeg', 0.9)
  }

  async function loadImage(src: string): Promise<HTMLImageElement> {
    const image = Object.assign(new Image(), { src })
    await image.decode()
    return image
  }

  async function replaceVideo(video: HTMLVideoElement): Promise<void> {
    const label = video.getAttribute('aria-label') ?? ''
    const url = video.currentSrc || video.src
    const poster = video.poster ? await loadImage(video.poster).catch(() => undefined) : undefined
    const size = `width: ${video.offsetWidth}px; height: ${video.offsetHeight}px`

    // The PowerPoint export embeds the video with these settings.
    const isMuted = video.defaultMuted || 'muted' in video.dataset
    const dataset = { video: url, videoLoop: video.loop, videoMuted: isMuted }

    try {
      const image = poster ?? (await loadImage(await captureMiddleFrame(video, url)))
      image.alt = label
      Object.assign(image.dataset, dataset)
      image.className = video.className
      image.style.cssText = `${video.style.cssText}; ${size}; object-fit: contain`
      video.replaceWith(image)
    } catch {
      const fallback = document.createElement('p')
      fallback.textContent = label
      Object.assign(fallback.dataset, dataset)
      fallback.style.cssText = `display: grid; place-items: center; ${size}`
      video.replaceWith(fallback)
    }
  }

  await Promise.all([...document.querySelectorAll('video')].map(replaceVideo))
}

/**
 * Replaces each video with its poster, or else its middle frame, since many start black. A video that can't be played is
 * replaced with its label.
 * @param page the page to print
 */
export async function replaceVideosWithStills(page: Page): Promise<void> {
  await page.evaluate(replaceVideos, SEEK_TIMEOUT_MS)
}
