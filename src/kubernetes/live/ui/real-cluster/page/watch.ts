/** Entry point of the `podium watch` page. */
import { createApp } from 'vue'
import { language } from '../../page/setup-theme-and-language.ts'
import WatchPage from './WatchPage.vue'

createApp(WatchPage, { language }).mount('#page')
