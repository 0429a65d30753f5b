/** The fonts and colours of a standalone page. */
import '@fontsource-variable/inter/opsz.css'
import '@fontsource-variable/jetbrains-mono'
import '../../../../client/src/styles/tokens.css'
import './page.css'
