import type { Dialect } from './dialect.ts'
import { formatPaneStart } from './shared/pane-markers.ts'

const RE_TAB = /^@tab(?::\w+)?[ \t]+(\S.*)$/

/** VuePress tabs. Its containers are handled in `colon-directives.ts`. */
export const vuepress: Dialect = {
  line({ line }) {
    const tab = RE_TAB.exec(line)?.[1]
    return tab && formatPaneStart(tab)
  },
}
