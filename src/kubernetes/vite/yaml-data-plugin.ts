import type { Plugin } from 'vite'
import { readFile } from 'node:fs/promises'
import { parse } from 'yaml'

/** Imports `FILE.yaml?data` as parsed data, so that a slide doesn't load a YAML parser. */
export function createYamlDataPlugin(): Plugin {
  return {
    name: 'podium:yaml-data',
    enforce: 'pre',
    load: {
      filter: { id: /\.yaml\?(?:.*&)?data(?:[=&]|$)/ },
      async handler(id) {
        const file = id.split('?')[0]!
        this.addWatchFile(file)
        const code = `export default ${JSON.stringify(parse(await readFile(file, 'utf8')))}`
        return { code, map: null, moduleType: 'js' }
      },
    },
  }
}
