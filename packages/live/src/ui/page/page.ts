/** Entry point of the standalone cluster page, which students open on a laptop or phone. */
import type { PageRoute } from './route.ts'
import { createApp, h, shallowRef } from 'vue'
import { enableOfflineCache } from '#client/site'
import LivePage from './LivePage.vue'
import { language } from './page-language.ts'
import { resolveRoute } from './route.ts'
import './page-styles.ts'

document.documentElement.lang = language

const currentRoute = shallowRef<PageRoute & { key: string }>()
/** Each hash gets a new cluster. */
async function updateRoute() {
  const { hash } = location
  const route = await resolveRoute(hash)
  if (hash === location.hash) currentRoute.value = { ...route, key: hash }
}

void updateRoute().then(() => createApp({ render: () => h(LivePage, currentRoute.value!) }).mount('#page'))
addEventListener('hashchange', () => void updateRoute())

// The exercise list has nothing else to load, and a visit to it may be short.
void enableOfflineCache(location.hash === '#tasks' ? 0 : undefined)
