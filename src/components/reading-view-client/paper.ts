/** Entry point of the handout. Layout runs in the browser, because it needs measured heights. */
import { alignRow, arrangeColumns, cropToContent } from './handout-layout.ts'
import '@fontsource-variable/inter/opsz.css'
import '@fontsource-variable/jetbrains-mono'
import '../../styles/tokens.css'
import '../../styles/diagram.css'
import './shared.css'
import './handout.css'

void document.fonts.ready.then(() => {
  document.querySelectorAll<SVGSVGElement>('.story svg').forEach(cropToContent)
  document.querySelectorAll<HTMLElement>('.columns').forEach(arrangeColumns)
  document.querySelectorAll<HTMLElement>('.row').forEach(alignRow)
  document.documentElement.classList.add('arranged')
})
