// The first step of `npm test`.
import { ensureInstalled } from './ensure-installed.js'

ensureInstalled({ dev: true })
