/** Entry point of the `podium watch` page. It is not part of a site, so it follows the browser's preferences. */
import { createApp } from 'vue'
import { resolveLanguage } from '#client/messages'
import WatchPage from './WatchPage.vue'
import '../../page/page-styles.ts'
import './watch.css'

const language = resolveLanguage(navigator.language)
document.documentElement.lang = language
const darkScheme = matchMedia('(prefers-color-scheme: dark)')
const applyColorScheme = () => document.documentElement.classList.toggle('dark', darkScheme.matches)
darkScheme.addEventListener('change', applyColorScheme)
applyColorScheme()

createApp(WatchPage, { language }).mount('#page')
