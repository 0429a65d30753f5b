import type { SiteData, TableOfContents } from '../../src/site/table-of-contents.ts'
import { expect, it, onTestFinished, vi } from 'vitest'
import { effectScope } from 'vue'
import { listTranslations } from '../../src/site/header.ts'
import { updatePageState } from '../../src/site/page-state.ts'
import { useOtherLanguages } from '../../src/slide-viewer/useOtherLanguages.ts'

vi.mock('@slidev/client', () => ({}))

function createContents(language: string, folder: string): TableOfContents {
  const unit = { title: '', summary: '', minutes: 1, pdfPage: 1, sections: [], exercises: [], lesson: 'cache', folder }
  return { language, title: '', isCourse: true, hasProgress: true, units: [unit] }
}

it('links a lesson’s slides to its translations, once site.js has run', () => {
  history.replaceState(null, '', '/course/cache/#/ttl?clicks=1')
  document.body.innerHTML =
    '<div id="site-header" data-view="slides" data-root="../" data-lesson="cache" data-folder="cache/"></div>'
  const scope = effectScope()
  onTestFinished(() => scope.stop())
  const links = scope.run(useOtherLanguages)!
  expect(links.value).toEqual([])

  const translations = [
    createContents('en', 'cache/'),
    createContents('fr', 'cache.fr/'),
    createContents('de', 'cache/'),
  ]
  const site: SiteData = { home: '', hasLogo: false, translations }
  updatePageState({ listTranslations: () => listTranslations(site, translations[0]!) })
  expect(links.value).toEqual([
    { language: 'fr', name: 'Français', href: `${location.origin}/course/cache.fr/#/ttl?clicks=1` },
  ])
})
