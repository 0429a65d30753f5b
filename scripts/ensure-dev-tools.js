// The first step of `npm test`.
import { ensureInstalled } from '../bin/ensure-installed.js'

ensureInstalled({ dev: true })
