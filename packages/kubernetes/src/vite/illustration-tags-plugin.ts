import type { Plugin } from 'vite'
import { normalizePath } from 'vite'
import { resolveProjectPath } from '#base/paths'
import { getIllustrationName, RE_DEFINITION } from '#cli/project'

const TAG_FACTORY = normalizePath(resolveProjectPath('packages/scenes/src/illustration/create-illustration-tag.ts'))

/** In a browser, an illustration's file exports its component. Node imports the plain definition, and so no `.vue` file. */
export function createIllustrationTagsPlugin(): Plugin {
  return {
    name: 'podium:illustration-tags',
    enforce: 'pre',
    transform: {
      filter: { id: /\/illustrations\/[^/]+\.ts$/ },
      handler(code, id) {
        if (!RE_DEFINITION.test(code)) return undefined

        const factoryImport = `import { createIllustrationTag } from ${JSON.stringify(TAG_FACTORY)};`
        const call = `/* @__PURE__ */ createIllustrationTag(${JSON.stringify(getIllustrationName(id))}, `
        return { code: code.replace(RE_DEFINITION, () => `${factoryImport} export default ${call}`), map: null }
      },
    },
  }
}
