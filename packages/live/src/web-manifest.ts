import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

/** `#web-manifest` in Node. */
export default readFileSync(join(fileURLToPath(import.meta.url), '../../../../snippets/web.yaml'), 'utf8')
