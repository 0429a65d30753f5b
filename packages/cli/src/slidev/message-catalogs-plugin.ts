import type { Plugin } from 'vite'
import type { Messages } from '#client/translate'
import { normalizePath } from 'vite'
import { resolveProjectPath } from '#base/paths'
import { getCatalog, listCatalogFiles, listLanguages, readMessages } from '#client/catalogs'

const PREFIX = '/@podium/messages/'
const NODE_MODULE = normalizePath(resolveProjectPath('packages/client/src/locales/catalogs.ts'))
const FORMATTER_MODULE = normalizePath(resolveProjectPath('packages/client/src/locales/messages.ts'))
const PARSER = '@formatjs/icu-messageformat-parser'
const NAMESPACE_CALL = /\b(?:useMessages|getMessages)\(\s*["']([\w.-]+)["']/

/** The browser's version of `catalogs.ts`. Each namespace module adds itself to it. */
function generateRegistry(): string {
  return `export const languages = ${JSON.stringify(listLanguages())}
export const namespaces = {}
export const getCatalog = (namespace, language) => namespaces[namespace]?.[language] ?? {}`
}

function generateNamespace(namespace: string): string {
  const catalogs = Object.fromEntries(listLanguages().map(language => [language, getCatalog(namespace, language)]))
  return `import { namespaces } from '${PREFIX}registry'
namespaces[${JSON.stringify(namespace)}] = ${JSON.stringify(catalogs)}`
}

/** The scheduler's lab imports its own namespace, so that a deck without a lab doesn't load it. */
export function selectSceneMessages({ scene, scenes }: Messages): Messages {
  const { 'scheduler-lab': _lab, ...others } = scenes as Messages
  return { scene: scene!, scenes: others }
}

/** Scene labels and captions are large, so each language is a chunk of its own. */
function generateSceneMessages(language?: string): string {
  if (language) {
    return `export default ${JSON.stringify(selectSceneMessages(readMessages(language)))}`
  }
  const loaders = listLanguages().map(name => `'${name}': () => import('${PREFIX}scenes/${name}')`)
  return `export default { ${loaders.join(', ')} }`
}

/**
 * Bundles the message catalogues. A module that calls `useMessages` or `getMessages` imports only the namespace it
 * names, already parsed, so a page needs neither the other messages nor the ICU parser.
 */
export function createMessageCatalogsPlugin(): Plugin[] {
  return [createNamespacesPlugin(), createNoParserPlugin()]
}

/** Gives `messages.ts` its own copy of intl-messageformat, without the 25 kB parser. Scene captions still need it. */
function createNoParserPlugin(): Plugin {
  return {
    name: 'podium:no-icu-parser',
    apply: 'build',
    enforce: 'pre',
    resolveId: {
      filter: { id: /^(?:intl-messageformat|@formatjs\/(?:icu-messageformat-parser|fast-memoize))$/ },
      async handler(id, importer) {
        if (id === PARSER)
          return importer?.endsWith('?no-parser') ? this.resolve(`${PARSER}/no-parser.js`, importer) : undefined
        // A dependency that both copies share would be a chunk of its own, and one more request for the first slides.
        const isInCopy = importer === FORMATTER_MODULE || importer?.endsWith('?no-parser')
        const resolved = isInCopy ? await this.resolve(id, importer) : undefined
        return resolved && !resolved.external ? { ...resolved, id: `${resolved.id}?no-parser` } : undefined
      },
    },
  }
}

function createNamespacesPlugin(): Plugin {
  return {
    name: 'podium:message-catalogs',
    enforce: 'post',
    applyToEnvironment: ({ config }) => config.consumer === 'client',
    // Workers are bundled separately, with their own plugins.
    config: () => ({ worker: { format: 'es', plugins: () => [createNamespacesPlugin()] } }),
    resolveId: {
      order: 'pre',
      filter: { id: /^(?:\/@podium\/messages\/|virtual:scene-messages$)/ },
      handler: id => `\0${id.startsWith(PREFIX) ? id : `${PREFIX}scenes`}`,
    },
    load: {
      order: 'pre',
      filter: { id: /\/@podium\/messages\/|\/catalogs\.ts(?:\?|$)/ },
      handler(id) {
        if (!id.startsWith(`\0${PREFIX}`))
          return id.split('?')[0] === NODE_MODULE ? `export * from '${PREFIX}registry'` : undefined
        listCatalogFiles().forEach(file => this.addWatchFile(file))
        const [kind, name] = id.slice(PREFIX.length + 1).split('/')
        if (kind === 'registry') return generateRegistry()
        return kind === 'scenes' ? generateSceneMessages(name) : generateNamespace(name!)
      },
    },
    transform: {
      filter: { id: /\.(?:ts|vue)(?:\?|$)/, code: NAMESPACE_CALL },
      handler(code) {
        const namespaces = new Set([...code.matchAll(new RegExp(NAMESPACE_CALL, 'g'))].map(([, name]) => name))
        // Imports are hoisted, and appending them keeps the source map valid.
        const imports = [...namespaces].map(name => `\nimport '${PREFIX}namespace/${name}/index';`)
        return { code: code + imports.join(''), map: null }
      },
    },
  }
}
