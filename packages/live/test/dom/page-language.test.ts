import { expect, it, vi } from 'vitest'

/** Returns the standalone page's language at a path, in an English browser. */
async function getLanguageForPath(path: string): Promise<string> {
  history.replaceState(null, '', path)
  vi.resetModules()
  return (await import('../../src/ui/page/page-language.ts')).language
}

it('takes the language from the URL, even if the host omits .html', async () => {
  expect(await getLanguageForPath('/talk/play/fr.html')).toBe('fr')
  expect(await getLanguageForPath('/talk/play/fr')).toBe('fr')
  expect(await getLanguageForPath('/talk/play/')).toBe('en')
  expect(await getLanguageForPath('/fr/play/')).toBe('en')
})
