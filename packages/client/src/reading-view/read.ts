import { loadTableOfContents } from '../site/page-state.ts'
import { setupGlossaryTooltips } from './glossary-tooltips.ts'
import { setupLightbox } from './lightbox.ts'
import pictureStylesUrl from './picture-styles.css?url'
import { setupPrinting } from './print-page.ts'
import { setupQuestions } from './reveal-answers.ts'
import { setupTableOfContents } from './table-of-contents.ts'
import { waitForPlayer } from './wait-for-player.ts'
/** Entry point of the reading view: contents, progress, questions, pictures and printing. */
// Its styles come first, so that the page's override them.
import '#extension/reading'
import '@fontsource-variable/inter/opsz.css'
import '@fontsource-variable/jetbrains-mono'
import '../styles/fonts/code-symbols.css'
import '../styles/tokens.css'
import './shared.css'
import './read.css'

const words = JSON.parse(document.documentElement.dataset.words!) as Record<string, string>

// The progress needs site.js, which the first screen doesn't wait for either.
const progress = loadTableOfContents().then(async contents => {
  const { setPlace, showProgress } = await import('./show-progress.ts')
  showProgress(contents, words)
  return { setPlace }
})

setupTableOfContents(words, section => void progress.then(({ setPlace }) => setPlace({ section })))
setupGlossaryTooltips()
setupQuestions(words)
setupLightbox(words)
setupPrinting(pictureStylesUrl)

waitForPlayer()
  .then(() => import('./step-player.ts'))
  .then(
    ({ setupStepPlayers }) => setupStepPlayers(words, pictureStylesUrl),
    // A browser doesn't retry a failed import, so show the images that need no script.
    () => document.documentElement.classList.remove('js'),
  )

if (document.querySelector('pre'))
  void import('./copy-buttons.ts').then(({ setupCopyButtons }) => setupCopyButtons(words))

if (document.querySelector('video[data-autoplay]'))
  void import('./autoplay-videos.ts').then(({ setupAutoplay }) => setupAutoplay())

addEventListener('load', () => {
  void import('../slide-viewer/offline-cache.ts').then(({ enableOfflineCache }) => enableOfflineCache())
})
