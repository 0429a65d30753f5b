/** Entry point of the handout. Layout runs in the browser, because it needs measured text. */
import { sizeFrames } from './handout-layout.ts'
import '@fontsource-variable/inter/opsz.css'
import '@fontsource-variable/jetbrains-mono'
import '../styles/fonts/code-symbols.css'
import '../styles/tokens.css'
import '../styles/diagram.css'
import '#extension/diagram.css'
import '../styles/drawing.css'
import './shared.css'
import './handout.css'

// The body is hidden until now, because each font that arrives would repeat the layout.
void Promise.allSettled(Array.from(document.fonts, face => face.load())).then(() => {
  document.body.hidden = false
  sizeFrames()
  document.documentElement.classList.add('arranged')
})
