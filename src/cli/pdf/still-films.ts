import type { Page } from 'playwright-core'

/** How long a browser may take to find a film's frame, in ms. */
const PATIENCE = 60_000

/**
 * Paper shows a frame from the middle of each film, since many begin in black, and no buttons.
 * Where a browser can't play one, its words stand there.
 * @param page what is to be printed
 */
export async function stillFilms(page: Page): Promise<void> {
  await page.evaluate(patience => Promise.all([...document.querySelectorAll('video')].map(async (film) => {
    const words = film.getAttribute('aria-label') ?? ''
    const { offsetWidth: width, offsetHeight: height } = film
    const until = (event: string) => new Promise<void>((resolve, reject) => {
      film.addEventListener(event, () => resolve(), { once: true })
      // A film whose source stands in an element of its own says there that it fails.
      for (const source of [film, ...film.querySelectorAll('source:last-of-type')])
        source.addEventListener('error', () => reject(new Error('no film')), { once: true })
      setTimeout(reject, patience, new Error('no film'))
    })
    const still = document.createElement('canvas')
    try {
      // Only of a film that is there as a whole can every browser show any frame, whatever served it.
      const whole = await fetch(film.currentSrc || film.src).then(answer => answer.blob())
      const loaded = until('loadeddata')
      film.removeAttribute('autoplay')
      film.preload = 'auto'
      film.src = URL.createObjectURL(whole)
      await loaded
      film.pause()
      const found = until('seeked')
      film.currentTime = Number.isFinite(film.duration) ? film.duration / 2 : 0
      await found
      Object.assign(still, { width: film.videoWidth, height: film.videoHeight })
      still.getContext('2d')!.drawImage(film, 0, 0)
      const picture = new Image()
      picture.src = still.toDataURL('image/jpeg', 0.9)
      picture.alt = words
      picture.className = film.className
      picture.style.cssText = `${film.style.cssText}; width: ${width}px; height: ${height}px; object-fit: contain`
      await picture.decode()
      film.replaceWith(picture)
    }
    catch {
      const place = document.createElement('p')
      place.textContent = words
      film.replaceWith(place)
    }
  })), PATIENCE)
}
