/** Sets up a standalone page: styles, the reader's language and the system colour scheme. */
import { languages, resolveLanguage } from '../../../../locales/messages.ts'
import '@fontsource-variable/inter/opsz.css'
import '@fontsource-variable/jetbrains-mono'
import '../../../../styles/tokens.css'
import './page.css'

/** `fr.html` forces French regardless of the browser's language. Many hosts serve it as `fr`. */
const pageName = location.pathname
  .split('/')
  .at(-1)!
  .replace(/\.html$/, '')
export const language = resolveLanguage(languages.includes(pageName) ? pageName : navigator.language)
document.documentElement.lang = language
const darkScheme = matchMedia('(prefers-color-scheme: dark)')
const applyColorScheme = () => document.documentElement.classList.toggle('dark', darkScheme.matches)
darkScheme.addEventListener('change', applyColorScheme)
applyColorScheme()
