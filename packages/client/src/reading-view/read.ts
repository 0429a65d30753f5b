import { enableOfflineCache } from '../slide-viewer/offline-cache.ts'
import { setupAutoplay } from './autoplay-videos.ts'
import { setupGlossaryTooltips } from './glossary-tooltips.ts'
import { setupLightbox } from './lightbox.ts'
import pictureStylesUrl from './picture-styles.css?url'
import { setupQuestions } from './reveal-answers.ts'
import { showExerciseProgress, showSiteContents } from './show-progress.ts'
import { setupStepPlayers } from './step-player.ts'
import { setupTableOfContents } from './table-of-contents.ts'
/** Entry point of the reading view: contents, progress, questions and pictures. */
import '@fontsource-variable/inter/opsz.css'
import '@fontsource-variable/jetbrains-mono'
import '../styles/fonts/code-symbols.css'
import '../styles/tokens.css'
import './shared.css'
import './read.css'

const words = JSON.parse(document.documentElement.dataset.words!) as Record<string, string>
setupTableOfContents(words)
showExerciseProgress(words)
void showSiteContents(words)
setupGlossaryTooltips()
setupQuestions(words)
setupStepPlayers(words, pictureStylesUrl)
setupLightbox(words)
setupAutoplay()
void enableOfflineCache()
