import '@fontsource-variable/inter/opsz.css'
import '@fontsource-variable/inter/opsz-italic.css'
import '@fontsource-variable/jetbrains-mono/wght.css'
import '../../styles/fonts/newsreader.css'
import '../../styles/all.css'
// The dev server removes this line and joins the files: see createJoinLayoutStylesPlugin.
import './layouts.ts'
import '../../styles/diagram.css'
import '#extension/diagram.css'
import '../../styles/drawing.css'
import '../../styles/reader.css'
// Not in all.css, because Vite reads a CSS @import from disk and skips the plugin that generates this file.
import '../../styles/branding.css'
import '../slidev.css'
