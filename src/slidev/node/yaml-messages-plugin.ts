import type { Plugin } from 'vite'
import { normalizePath } from 'vite'
import { parse } from 'yaml'
import content from '#extension/content'
import { resolveProjectPath } from '../../paths.ts'

const EMPTY_GLOSSARY_ID = '\0empty-glossary'

/** Imports the messages of `locales/*.yaml` as plain data. */
export function createYamlMessagesPlugin(): Plugin {
  return {
    name: 'podium:messages',
    resolveId: {
      filter: { id: /^virtual:podium\/glossary$/ },
      handler: () => (content.glossary ? normalizePath(resolveProjectPath(content.glossary)) : EMPTY_GLOSSARY_ID),
    },
    load: { filter: { id: /^\0empty-glossary$/ }, handler: () => 'export default { en: {} }' },
    transform: {
      filter: { id: /\/locales\/[a-z]+\.yaml$/ },
      handler: code => ({ code: `export default ${JSON.stringify(parse(code))}`, map: null }),
    },
  }
}
