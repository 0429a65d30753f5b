import type { Dialect } from './dialect.ts'
import { getEmoji } from './shared/emoji.ts'

const RE_ALERT = /^([ \t>]*>[ \t]*)\[!([\p{L}\p{N}][\p{L}\p{N} _-]*)(?:\|[^\]]*)?\][+-]?(.*)$/u

/** GitHub alerts and emoji shortcodes. */
export const github: Dialect = {
  line({ line }) {
    const [, prefix = '', kind, title = ''] = RE_ALERT.exec(line) ?? []
    return kind && `${prefix}${kind.charAt(0).toUpperCase()}${kind.slice(1).toLowerCase()}: ${title.trim()}`
  },
  inline: [{ pattern: /(?<![\w:]):([+-]?\w+):(?![\w:])/g, replace: ({ match }) => getEmoji(match[1]!) }],
}
