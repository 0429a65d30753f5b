import type { Plugin } from 'vite'
import { normalizePath } from 'vite'
import { isWithin, projectRoot, resolveProjectPath } from '#base/paths'
import { parseYamlMapping } from '#base/yaml'
import content from '#extension/content'

const EMPTY_GLOSSARY_ID = '\0empty-glossary'
const RE_CATALOG = /\/locales\/[\w-]+\.yaml$/

/** Imports the messages of `locales/*.yaml` as plain data. */
export function createYamlMessagesPlugin(): Plugin {
  return {
    name: 'podium:messages',
    resolveId: {
      filter: { id: /^virtual:podium\/glossary$/ },
      handler: () => (content.glossary ? normalizePath(resolveProjectPath(content.glossary)) : EMPTY_GLOSSARY_ID),
    },
    load: { filter: { id: /^\0empty-glossary$/ }, handler: () => 'export default { en: {} }' },
    // Updating an invalid catalogue would reload a blank page.
    hotUpdate: {
      order: 'pre',
      async handler({ type, file, read }) {
        if (this.environment.name !== 'client' || type === 'delete') return
        if (!RE_CATALOG.test(file) || !isWithin(projectRoot, file)) return

        try {
          parseYamlMapping(file, await read())
        } catch (error) {
          this.environment.logger.error((error as Error).message)
          // Vite cancels the update and sends the error, which presenter mode shows.
          throw error
        }
      },
    },
    transform: {
      filter: { id: /\/locales\/[a-z]+\.yaml$/ },
      handler: (code, id) => ({ code: `export default ${JSON.stringify(parseYamlMapping(id, code))}`, map: null }),
    },
  }
}
