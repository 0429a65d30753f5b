// The first step of `npm test`.
import { ensureInstalled } from '../bin/ensure-installed.js'

await ensureInstalled({ dev: true })
