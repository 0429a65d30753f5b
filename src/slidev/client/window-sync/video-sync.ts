import { useNav } from '@slidev/client'
import { watch } from 'vue'
import { getSlideSelector } from '../../shared/slidev-internals.ts'
import { createTransport, isLocalhost } from './transport.ts'

/** Playback state of a video in the presenter view. */
export interface VideoState {
  /** Slide number, 1-based. */
  slide: number
  /** Index of the video on its slide. */
  index: number
  /** Playback position in seconds. */
  time: number
  isPlaying: boolean
  /** Whether the presenter view plays the audio, in which case other windows are muted. */
  isHeard: boolean
}

const findParentSlide = (video: Element) => video.closest<HTMLElement>('[data-slidev-no]')
const findVideos = (slide: Element | null) => [...(slide?.querySelectorAll('video') ?? [])]

/**
 * Mirrors play, pause and seek from the presenter view to the audience window. Pauses videos when their slide is left.
 */
export function syncVideos(): void {
  const { send, listen } = createTransport<VideoState>('video')
  // The audience hears the presenter's machine. On a built site, all windows are on one machine.
  const isPresenterMachine = isLocalhost || !import.meta.hot
  const { currentSlideNo, isPresenter } = useNav()

  function broadcastState({ type, target: video }: Event) {
    const slide = video instanceof HTMLVideoElement && findParentSlide(video)
    if (!slide || Number(slide.dataset.slidevNo) !== currentSlideNo.value) return
    if (!isPresenter.value) return
    if (type === 'play' && !isPresenterMachine) video.muted = true
    send({
      slide: currentSlideNo.value,
      index: findVideos(slide).indexOf(video),
      time: video.currentTime,
      isPlaying: !video.paused,
      isHeard: isPresenterMachine,
    })
  }
  for (const type of ['play', 'pause', 'seeked']) document.addEventListener(type, broadcastState, true)

  async function applyState({ slide, index, time, isPlaying, isHeard }: VideoState): Promise<void> {
    const video = isPresenter.value ? undefined : findVideos(document.querySelector(getSlideSelector(slide)))[index]
    if (!video) return
    video.currentTime = time
    if (!isPlaying) return video.pause()
    video.muted = isHeard || !isPresenterMachine
    // Browsers block autoplay with sound until the user has interacted with the window.
    await video.play().catch(() => {
      video.muted = true
      return video.play()
    })
  }
  listen(state => void applyState(state))

  watch(currentSlideNo, no =>
    findVideos(document.body)
      .filter(video => findParentSlide(video)?.dataset.slidevNo !== `${no}`)
      .forEach(video => video.pause()),
  )
}
