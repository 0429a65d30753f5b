/** How much of a video must be on the screen. */
const MIN_VISIBLE_SHARE = 0.5

/** Plays each video with `data-autoplay` while it is on the screen, unless motion is reduced or the reader paused it. */
export function setupAutoplay(): void {
  if (matchMedia('(prefers-reduced-motion: reduce)').matches) return

  const videos = document.querySelectorAll<HTMLVideoElement>('video[data-autoplay]')
  const waiting = new Set(videos)

  function update({ target, intersectionRatio }: IntersectionObserverEntry): void {
    const video = target as HTMLVideoElement
    if (intersectionRatio >= MIN_VISIBLE_SHARE) {
      // A browser that saves power may refuse, and the controls remain.
      if (waiting.delete(video)) video.play().catch(() => {})
    } else if (!video.paused && video.muted) {
      video.pause()
      waiting.add(video)
    }
  }

  const observer = new IntersectionObserver(entries => entries.forEach(update), { threshold: MIN_VISIBLE_SHARE })
  for (const video of videos) observer.observe(video)
}
