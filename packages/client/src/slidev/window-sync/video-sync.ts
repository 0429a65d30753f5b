import type { VideoState } from '../../shared/talk-position.ts'
import { useNav } from '@slidev/client'
import { watch } from 'vue'
import { getSlideSelector } from '../../shared/slidev-internals.ts'
import { autoplayVideos } from '../autoplay-media.ts'
import { createTransport, isLocalhost } from './transport.ts'

const findParentSlide = (video: Element) => video.closest<HTMLElement>('[data-slidev-no]')
const findVideos = (slide: Element | null) => [...(slide?.querySelectorAll('video') ?? [])]

/** The videos that play without sound only because the browser blocked it. */
const blocked = new WeakSet<HTMLVideoElement>()

/** Browsers block sound until the user has interacted with the window. */
async function play(video: HTMLVideoElement): Promise<void> {
  try {
    await video.play()
  } catch (error) {
    // Otherwise it was paused again, or its controls show that it can't be played.
    if ((error as Error).name !== 'NotAllowedError' || video.muted) return
    blocked.add(video)
    video.muted = true
    await play(video)
  }
}

/**
 * Mirrors play, pause and seek from the presenter view to the audience window. Pauses videos when their slide is left.
 * Each window starts the videos that play by themselves, and only one has their sound.
 */
export function syncVideos(): void {
  const { send, listen } = createTransport<VideoState>('video')
  // The audience hears the presenter's machine. On a built site, all windows are on one machine.
  const isPresenterMachine = isLocalhost || !import.meta.hot
  const { currentSlideNo, isPresenter } = useNav()
  /** It can arrive before this window shows the slide. */
  let lastState: VideoState | undefined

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
      isHeard: isPresenterMachine && !(blocked.has(video) && video.muted),
    })
  }
  for (const type of ['play', 'pause', 'seeked']) document.addEventListener(type, broadcastState, true)

  async function applyState({ slide, index, time, isPlaying, isHeard }: VideoState): Promise<void> {
    const video = isPresenter.value ? undefined : findVideos(document.querySelector(getSlideSelector(slide)))[index]
    if (!video) return
    video.currentTime = time
    if (!isPlaying) return video.pause()
    await playHere(video, isHeard)
  }
  listen(state => {
    lastState = state
    void applyState(state)
  })

  function playHere(video: HTMLVideoElement, isHeardElsewhere: boolean): Promise<void> {
    blocked.delete(video)
    video.muted = isHeardElsewhere || !isPresenterMachine || 'muted' in video.dataset
    return play(video)
  }

  watch(currentSlideNo, no => {
    if (lastState?.slide !== no) lastState = undefined
    for (const video of findVideos(document.body)) {
      if (findParentSlide(video)?.dataset.slidevNo !== `${no}`) video.pause()
    }
  })
  autoplayVideos(video => playHere(video, !isPresenter.value && lastState?.isHeard === true))
}
