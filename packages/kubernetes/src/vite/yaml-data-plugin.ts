import type { Plugin } from 'vite'
import { readUtf8File } from '#base/text'
import { parseSnippet } from '#components/input'

/** Every deck's build has this module, so a mistake must break only the slides that import it. */
function generateModule(file: string): string {
  try {
    return `export default ${JSON.stringify(parseSnippet(file, readUtf8File(file)))}`
  } catch (error) {
    const { message } = error as Error
    return `throw new Error(${JSON.stringify(message)})\nexport default undefined`
  }
}

/** Imports `FILE.yaml?data` as parsed data, so that a slide doesn't load a YAML parser. */
export function createYamlDataPlugin(): Plugin {
  return {
    name: 'podium:yaml-data',
    enforce: 'pre',
    load: {
      filter: { id: /\.yaml\?(?:.*&)?data(?:[=&]|$)/ },
      handler(id) {
        const file = id.split('?')[0]!
        this.addWatchFile(file)
        return { code: generateModule(file), map: null, moduleType: 'js' }
      },
    },
  }
}
