/** The script and style of an exported HTML file. Without the script, and in print, it lists the complete slides. */
import { getLatinKey } from '../../shared/shortcut-keys.ts'

export const PLAYER_SCRIPT = `
const getLatinKey = ${getLatinKey.toString()}
const pages = [...document.querySelectorAll('.podium-page')]
const sources = new Map([...document.querySelectorAll('[data-media]:is([src], [href])')].map(media => [media.dataset.media, media.src ?? media.href.baseVal]))
for (const media of document.querySelectorAll('[data-media]:not([src], [href])')) media.setAttribute(media.href ? 'href' : 'src', sources.get(media.dataset.media))
for (const video of document.querySelectorAll('video[data-muted]')) video.muted = true
let current = 0
let isStarted = false
// Each click of a slide has its own copy of a video, which continues the previous one.
function autoplay(page, previous) {
  if (matchMedia('(prefers-reduced-motion: reduce)').matches) return
  const selector = 'video[data-autoplay]:not(.slidev-vclick-hidden, .slidev-vclick-hidden *)'
  const earlier = previous.dataset.slide === page.dataset.slide ? previous.querySelectorAll(selector) : []
  page.querySelectorAll(selector).forEach((video, index) => {
    video.currentTime = earlier[index]?.currentTime ?? 0
    if (earlier[index]?.ended) return
    video.play().catch(({ name }) => {
      if (name !== 'NotAllowedError') return
      video.muted = true
      video.play().catch(() => {})
    })
  })
}
// A page's ID starts with its slide's number. In a file from the web editor, data-slide counts the pages.
const isSameSlide = (a, b) => parseInt(a.firstElementChild.id) === parseInt(b.firstElementChild.id)
// Each click has its own copy of a drawing. They all move together, so the next one continues from wherever this one is.
function moveParts(page, previous) {
  const transforms = Array.from(page.querySelectorAll('[data-move]'), part => part.style.transform)
  const isStepping = isSameSlide(page, previous)
  for (const copy of pages.filter(other => isSameSlide(page, other))) {
    copy.querySelectorAll('[data-moves]').forEach(drawing => drawing.toggleAttribute('data-stepping', isStepping))
    copy.querySelectorAll('[data-move]').forEach((part, index) => part.style.setProperty('--transform', transforms[index]))
  }
}
// The bars around a slide take its layout's background.
function updateLetterbox(page) {
  const layout = page.querySelector('.slidev-layout') ?? page
  document.body.style.setProperty('--letterbox', getComputedStyle(layout).backgroundColor)
}
function show(index) {
  const previous = pages[current]
  current = Math.min(pages.length - 1, Math.max(0, index))
  if (previous !== pages[current]) previous.querySelectorAll('video, audio').forEach(media => media.pause())
  if (!isStarted || previous !== pages[current]) autoplay(pages[current], previous)
  moveParts(pages[current], previous)
  isStarted = true
  pages.forEach((page, i) => page.toggleAttribute('inert', i !== current))
  updateLetterbox(pages[current])
  history.replaceState(null, '', '#' + pages[current].dataset.slide)
}
function showHash() {
  const name = decodeURIComponent(location.hash.slice(1))
  const page = pages.find(page => page.dataset.slide === name) ?? document.getElementById(name)?.closest('.podium-page')
  show(page ? pages.indexOf(page) : current)
}
function getScale() {
  const { clientWidth, clientHeight } = document.documentElement
  return Math.min(clientWidth / 980, clientHeight / 552)
}
function fit() {
  document.documentElement.style.setProperty('--page-scale', getScale())
}
// A click focuses a video too, but only someone who tabbed to it wants its keys. A clicker sends the same ones.
let isTabbing = false
addEventListener('pointerdown', () => (isTabbing = false), true)
addEventListener('keydown', event => {
  const { key, target, altKey, ctrlKey, metaKey, shiftKey } = event
  isTabbing ||= key === 'Tab'
  const isForMedia = isTabbing && !shiftKey && target.matches('.podium-page:not([inert]) :is(video, audio)') && (key === ' ' || key === 'Enter')
  if (altKey || ctrlKey || metaKey || isForMedia || (key === 'Enter' && target.closest('a'))) return
  if (key === ' ' && shiftKey) show(current - 1)
  else if (['ArrowRight', 'ArrowDown', ' ', 'PageDown', 'Enter'].includes(key)) show(current + 1)
  else if (['ArrowLeft', 'ArrowUp', 'PageUp', 'Backspace'].includes(key)) show(current - 1)
  else if (key === 'Home') show(0)
  else if (key === 'End') show(pages.length - 1)
  else if (getLatinKey(event) === 'f') document.documentElement.requestFullscreen()
  else return
  event.preventDefault()
  event.stopPropagation()
}, true)
let swipeStart
addEventListener('touchstart', ({ touches, target }) => {
  // The bottom of a player is its seek bar, and a drag pans a zoomed page.
  const bottom = target.closest('video, audio')?.getBoundingClientRect().bottom
  const isSeeking = bottom - touches[0].clientY < 80 * getScale()
  const isSwipe = touches.length === 1 && !isSeeking && visualViewport.scale < 1.05
  swipeStart = isSwipe && { x: touches[0].clientX, y: touches[0].clientY }
})
addEventListener('touchend', ({ changedTouches: [{ clientX, clientY }] }) => {
  if (!swipeStart) return
  const distance = swipeStart.x - clientX
  if (Math.abs(distance) > Math.max(40, Math.abs(swipeStart.y - clientY))) show(current + Math.sign(distance))
})
document.body.addEventListener('click', ({ clientX, target }) => {
  if (target.closest('a[href], video, audio, summary') || !getSelection().isCollapsed) return
  show(current + (clientX < innerWidth / 3 ? -1 : 1))
})
addEventListener('hashchange', showHash)
addEventListener('resize', fit)
document.documentElement.classList.add('podium-player')
fit()
showHash()`

/** Other pages move off screen, because hiding one would disable the SVG definitions that later pages refer to. */
export const PLAYER_STYLE = `
@page { size: 980px 552px; margin: 0 }
html, body { margin: 0 !important; height: auto !important; overflow: visible !important; background: var(--paper) !important }
.podium-page { position: relative; width: 980px; height: 552px; margin: auto; overflow: hidden; break-inside: avoid }
.podium-page > * { break-after: auto !important }
.podium-page.is-partial { position: fixed; top: 0; left: -200vw; transform: translateX(-100%) }
@media screen {
  html.podium-player, .podium-player body { height: 100% !important; overflow: hidden !important; overscroll-behavior: none }
  .podium-player body { background: var(--letterbox) !important }
  .podium-player .podium-page {
    position: fixed; top: calc(50% - 276px); left: calc(50% - 490px); transform: scale(var(--page-scale))
  }
  .podium-player .podium-page[inert] { left: -100000px }
  .podium-player [data-move] { transform: var(--transform) !important }
}`
