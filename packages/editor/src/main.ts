import { createApp } from 'vue'
import { enableOfflineCache } from '#client/site'
import { applyBranding } from './apply-branding.ts'
import EditorPage from './EditorPage.vue'
import { pageLanguage } from './i18n.ts'
import PresenterWindow from './PresenterWindow.vue'
import { isServed, watchServedArticle } from './server-sync.ts'
import { restoreAndTrackUnsavedWork } from './unsaved-work.ts'
import './slidev-client.ts'
import '#client/styles'
import './editor.css'
import 'virtual:uno.css'

document.documentElement.lang = pageLanguage
const isPresenterWindow = location.hash === '#notes'
if (isServed && !isPresenterWindow) void watchServedArticle()
else if (!isPresenterWindow) restoreAndTrackUnsavedWork()
if (!isServed && location.protocol !== 'file:') void enableOfflineCache()
applyBranding()
createApp(isPresenterWindow ? PresenterWindow : EditorPage).mount('#app')
