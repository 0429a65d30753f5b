import { captioned } from './captioned.ts'

/** What a template tag is given: by name, and without one. */
export interface TagArguments {
  named: Map<string, string>
  bare: string[]
  /** All of it, as its author wrote it. */
  written: string
}

const RE_ARGUMENT
  = /(?:([\w-]+)\s*[=:]\s*)?(?:"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|`([^`]*)`|\{([^{}]*)\}|([^\s,"'`{}()|=]+))/g
const RE_FILE = /^[^\s"'<>{}|*]+\.[a-z][\w+]{0,11}$/i
/** How wide a picture is, as pages have it. */
const RE_WIDTH = /\d(?:px|v[wh]|r?em|%)(?!\w)/
const RE_IMAGE = /\.(?:png|jpe?g|gif|svg|webp|avif)(?:[?#].*)?$/i
/** Words that say how something looks or of what kind it is, and that no reader ever sees. */
const RE_KIND
  = /^(?:right|left|center|true|false|none|auto|\d+(?:px|%|em)?|note|tip|info|warn|warning|alert|danger|caution|important|success|example|question|quote|bug|abstract|failure|error|details|primary|secondary|light|dark)$/i
/** Names of what is a title to its reader, the best first. */
const TITLES = ['title', 'header', 'heading', 'summary', 'label', 'name', 'tabName', 'caption']
/** Names of what is a text to its reader. */
const TEXTS = [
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

/** Reads `"x.png" width=200 caption='A box'`, as Hugo, Zola, Liquid and JSX write it. */
export function readArguments(text: string): TagArguments {
  const named = new Map<string, string>()
  const bare: string[] = []
  for (const [, name, double, single, back, braces, plain] of text.matchAll(RE_ARGUMENT)) {
    const value = (double ?? single ?? back ?? inBraces(braces) ?? plain ?? '').replace(/\\(["'])/g, '$1')
    if (name)
      named.set(name, value)
    else
      bare.push(value)
  }
  return { named, bare, written: text.trim() }
}

/** `{require('./x.png').default}` → `./x.png`; code of any other kind has nothing for a reader. */
function inBraces(code: string | undefined): string | undefined {
  return code === undefined ? undefined : /(["'`])([^"'`]+)\1/.exec(code)?.[2] ?? ''
}

/** The picture among a tag's arguments, as Markdown. */
export function pictureOf({ named, bare }: TagArguments): string | undefined {
  const all = [...named.values(), ...bare]
  const address = all.find(value => RE_IMAGE.test(value.trim()))
  if (address === undefined)
    return undefined
  const words = ['alt', 'title', 'description', 'text'].map(name => named.get(name)).find(value => value?.trim())
    ?? bare
      .filter(
        value =>
          value !== address
          && /\p{L}/u.test(value)
          && !RE_KIND.test(value)
          && !value.includes('/')
          && !RE_FILE.test(value)
          && !RE_WIDTH.test(value),
      )
      .join(' ')
  return captioned(address, words, named.get('caption'))
}

/** The title that a tag gives what it wraps. */
export function titleOf({ named, bare }: TagArguments): string | undefined {
  const title = TITLES.map(name => named.get(name)).find(value => value?.trim())
    ?? bare.findLast(value => /\p{L}/u.test(value) && !RE_KIND.test(value) && !/^[./#]|\.\w{2,4}$|[{};]/.test(value))
  return title?.replace(/\s+/g, ' ').trim() || undefined
}

/** What asks to open something, and doesn't name it: on a slide it is open. */
const RE_CLICK = /^\s*(?:click|tap|press|cliquez|klick|haz clic|expand|show (?:more|details)|see more|details\s*$|点击)/i

/** Whether a title says nothing but that there is more. */
export function asksToOpen(title: string): boolean {
  return RE_CLICK.test(title)
}

/** What is opened: all that stands behind its name is its title. */
const RE_OPENED = /quote|detail|spoiler|collaps|expand|accordion/i

/** The title that a wrapper shows above what it holds: also `{% details Two plain words %}`. */
export function titleOfWrapper(name: string, given: TagArguments): string | undefined {
  const { written } = given
  const isPlain = /^\p{L}[^"'`=:|{}]*$/u.test(written) && written.split(/\s+/).length > (RE_OPENED.test(name) ? 1 : 2)
  const title = isPlain ? written : titleOf(given)
  return title === undefined || asksToOpen(title) ? undefined : title
}

/**
 * What a group of tabs calls them, where they don't say it themselves: `items="npm,yarn"`, `items={['npm', 'yarn']}`.
 */
export function itemsOf({ written }: TagArguments): string[] {
  const [, plain, list = ''] = /\bitems=(?:"([^"]*)"|\{\[([^\]]*)\]\})/.exec(written) ?? []
  return (plain ?? list).split(',').map(name => name.replace(/["'`]/g, '').trim()).filter(Boolean)
}

/** The page on the web among a tag's arguments: a film, a post, a repository. */
export function pageIn({ written }: TagArguments): string | undefined {
  return /(?<![\w/])https?:\/\/[^\s"'<>()%]+(?<![,;.])/.exec(written)?.[0]
}

/** Sentences that a reader would see, though they stand within the tag. */
export function textsOf({ named, bare }: TagArguments): string[] {
  return [...TEXTS.map(name => named.get(name) ?? ''), ...bare]
    .filter(value => /\p{L}\S*\s+\S*\p{L}/u.test(value))
    .map(value => value.replace(/\s+/g, ' ').trim())
}

/** Names of what stands in the sentence, the best first. */
const WORDS = ['text', 'label', 'title', 'term', 'word', 'name', 'display', 'content']
/** Tags whose first argument is the very word that is seen: a key, a term of the glossary. */
const RE_WORD_NAME = /kbd|key|abbr|gloss|term|tooltip|button|badge|label|mark|small|color|span|text|def/i

/** The word or the few words that a tag puts into its sentence. */
export function wordIn(name: string, { named, bare }: TagArguments): string | undefined {
  const word = WORDS.map(key => named.get(key)).find(value => value?.trim())
  if (word !== undefined)
    return word.replace(/\s+/g, ' ').trim()
  const [first] = RE_WORD_NAME.test(name) && !/definition/i.test(name)
    ? [...bare, ...['term_id', 'id', 'key'].map(key => named.get(key))].filter(
        value => value && /\p{L}/u.test(value) && !RE_KIND.test(value),
      )
    : []
  return first?.replace(/^@/, '').replace(/(?<=\w)[-_](?=\w)/g, ' ').trim()
}

/** The file among a tag's arguments whose text it brings in. */
export function fileIn({ named, bare }: TagArguments): string | undefined {
  return [...named.values(), ...bare]
    .map(value => value.trim())
    .find(
      value =>
        RE_FILE.test(value) && !RE_IMAGE.test(value) && !/^[a-z]+:|^www\.|\.(?:com|org|io|net|dev)$/i.test(value),
    )
}
