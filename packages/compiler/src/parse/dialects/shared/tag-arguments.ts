import { isMediaUrl } from '../../../model/media.ts'
import { isRemoteUrl } from '../../../model/remote-url.ts'
import { collapseWhitespace } from '../../../text/collapse-whitespace.ts'
import { formatCaptionedImage } from './format-markdown.ts'

/** A template tag's arguments. */
export interface TagArguments {
  named: Map<string, string>
  positional: string[]
  /** The unparsed argument string. */
  raw: string
}

const RE_ARGUMENT =
  /(?:([\w-]+)\s*[=:]\s*)?(?:"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|`([^`]*)`|\{([^{}]*)\}|([^\s,"'`{}()|=]+))/g
const RE_FILE = /^[^\s"'<>{}|*]+\.[a-z][\w+]{0,11}$/i
/** An image width in CSS units. */
const RE_WIDTH = /\d(?:px|v[wh]|r?em|%)(?!\w)/
const RE_IMAGE = /\.(?:png|jpe?g|gif|svg|webp|avif)(?:[?#].*)?$/i
/** Style and type keywords, which readers never see. */
const RE_STYLE_KEYWORD =
  /^(?:right|left|center|true|false|none|auto|\d+(?:px|%|em)?|note|tip|info|warn|warning|alert|danger|caution|important|success|example|question|quote|bug|abstract|failure|error|details|primary|secondary|light|dark)$/i
/** Arguments that hold a title, in order of preference. */
const TITLE_KEYS = ['title', 'header', 'heading', 'summary', 'label', 'name', 'tabName', 'caption']
/** Arguments that hold visible text. */
const TEXT_KEYS = [
  'text',
  'note',
  'content',
  'description',
  'caption',
  'desc',
  'author',
  'source',
  'quote',
  'message',
  'body',
]

/** Parses Hugo, Zola, Liquid and JSX arguments: `"x.png" width=200 caption='A box'`. */
export function parseTagArguments(text: string): TagArguments {
  const named = new Map<string, string>()
  const positional: string[] = []
  for (const [, name, double, single, back, braces, plain] of text.matchAll(RE_ARGUMENT)) {
    const value = (double ?? single ?? back ?? extractStringLiteral(braces) ?? plain ?? '').replace(/\\(["'])/g, '$1')
    if (name) named.set(name, value)
    else positional.push(value)
  }
  return { named, positional, raw: text.trim() }
}

/** `{require('./x.png').default}` → `./x.png`. Other expressions yield an empty string, except a boolean. */
function extractStringLiteral(code: string | undefined): string | undefined {
  return code === undefined || /^(?:true|false)$/.test(code) ? code : (/(["'`])([^"'`]+)\1/.exec(code)?.[2] ?? '')
}

/** A video's flags have no value in JSX, Vue and Liquid. */
const RE_PLAYBACK_FLAG = /^(?:autoplay|loop|muted|controls|playsinline)$/i

/** A video on another site stays a link. */
function findTagVideo({ named, positional }: TagArguments): string | undefined {
  return [named.get('src'), positional[0]].find(value => value && isMediaUrl(value) && !isRemoteUrl(value))
}

/** Returns the image or video in a tag's arguments as Markdown. */
export function getTagImage(args: TagArguments): string | undefined {
  const { named, positional } = args
  const url = findTagVideo(args) ?? [...named.values(), ...positional].find(value => RE_IMAGE.test(value.trim()))
  if (url === undefined) return undefined

  const alt =
    ['alt', 'title', 'description', 'text'].map(name => named.get(name)).find(value => value?.trim()) ??
    positional
      .filter(
        value =>
          value !== url &&
          /\p{L}/u.test(value) &&
          !RE_STYLE_KEYWORD.test(value) &&
          !RE_PLAYBACK_FLAG.test(value) &&
          !value.includes('/') &&
          !RE_FILE.test(value) &&
          !RE_WIDTH.test(value),
      )
      .join(' ')
  const caption = named.get('caption')

  const options = [
    ...[...named].flatMap(([name, value]) => ([url, alt, caption, ''].includes(value) ? [] : { name, value })),
    ...positional.flatMap(name => (RE_PLAYBACK_FLAG.test(name) ? { name, value: '' } : [])),
  ]
  return formatCaptionedImage(url, alt, caption, options)
}

export function getTagTitle({ named, positional }: TagArguments): string | undefined {
  const title =
    TITLE_KEYS.map(name => named.get(name)).find(value => value?.trim()) ??
    positional.findLast(
      value => /\p{L}/u.test(value) && !RE_STYLE_KEYWORD.test(value) && !/^[./#]|\.\w{2,4}$|[{};]/.test(value),
    )
  return collapseWhitespace(title ?? '') || undefined
}

/** Prompts such as "Click to expand". On a slide the content is always expanded. */
const RE_CLICK =
  /^\s*(?:(?:click|tap|press) (?:here|me|to|for)\b|cliquez|klicken?\b|haz clic|点击|(?:click|expand|(?:show|see) (?:more|details)|(?:show|reveal|see|view) (?:the )?(?:solution|answer)s?)\W*$)/i

export function isExpandPrompt(title: string): boolean {
  return RE_CLICK.test(title)
}

/** Tags whose whole argument string is the title. */
const RE_COLLAPSIBLE = /quote|detail|spoiler|collaps|expand|accordion/i

/** Returns a wrapper tag's title, including unquoted ones: `{% details Two plain words %}`. */
export function getWrapperTitle(name: string, args: TagArguments): string | undefined {
  const { raw } = args
  const isPlain = /^\p{L}[^"'`=:|{}]*$/u.test(raw) && raw.split(/\s+/).length > (RE_COLLAPSIBLE.test(name) ? 1 : 2)
  const title = isPlain ? raw : getTagTitle(args)
  return title === undefined || isExpandPrompt(title) ? undefined : title
}

/** Returns tab names declared on the group: `items="npm,yarn"` or `items={['npm', 'yarn']}`. */
export function getTabNames({ raw }: TagArguments): string[] {
  const [, plain, list = ''] = /\bitems=(?:"([^"]*)"|\{\[([^\]]*)\]\})/.exec(raw) ?? []
  return (plain ?? list)
    .split(',')
    .map(name => name.replace(/["'`]/g, '').trim())
    .filter(Boolean)
}

/** Returns the first web URL in the arguments, such as an embedded video or post. */
export function getTagUrl({ raw }: TagArguments): string | undefined {
  return /(?<![\w/])https?:\/\/[^\s"'<>()%]+(?<![,;.])/.exec(raw)?.[0]
}

/** Returns the arguments that are visible sentences. */
export function getTagSentences({ named, positional }: TagArguments): string[] {
  return [...TEXT_KEYS.map(name => named.get(name) ?? ''), ...positional]
    .filter(value => /\p{L}\S*\s+\S*\p{L}/u.test(value))
    .map(collapseWhitespace)
}

/** Arguments that hold inline text, in order of preference. */
const INLINE_TEXT_KEYS = ['text', 'label', 'title', 'term', 'word', 'name', 'display', 'content']
/** Tags that display their first argument, such as a key or a glossary term. */
const RE_WORD_NAME = /kbd|key|abbr|gloss|term|tooltip|button|badge|label|mark|small|color|span|text|def/i

/** Returns the text that an inline tag displays. */
export function getTagInlineText(name: string, { named, positional }: TagArguments): string | undefined {
  const word = INLINE_TEXT_KEYS.map(key => named.get(key)).find(value => value?.trim())
  if (word !== undefined) return collapseWhitespace(word)
  const [first] =
    RE_WORD_NAME.test(name) && !/definition/i.test(name)
      ? [...positional, ...['term_id', 'id', 'key'].map(key => named.get(key))].filter(
          value => value && /\p{L}/u.test(value) && !RE_STYLE_KEYWORD.test(value),
        )
      : []
  return first
    ?.replace(/^@/, '')
    .replace(/(?<=\w)[-_](?=\w)/g, ' ')
    .trim()
}

/** Returns the argument that names a file to include. */
export function getTagFile({ named, positional }: TagArguments): string | undefined {
  return [...named.values(), ...positional]
    .map(value => value.trim())
    .find(
      value =>
        RE_FILE.test(value) && !RE_IMAGE.test(value) && !/^[a-z]+:|^www\.|\.(?:com|org|io|net|dev)$/i.test(value),
    )
}
