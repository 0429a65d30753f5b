/** Carries an image's attributes through the Markdown parser, in a placeholder right after it. */
import type { NodeOption } from '../../../model/mdast.ts'
import { IMAGE_OPTIONS_END, IMAGE_OPTIONS_START } from '../../../model/sentinel-characters.ts'
import { parseOptions } from '../../code/parse-fence-options.ts'

export const RE_IMAGE_OPTIONS: RegExp = new RegExp(`${IMAGE_OPTIONS_START}([\\w%]*)${IMAGE_OPTIONS_END}`, 'g')

/** No later step could find a comment or a hide marker in the encoded value. Under this name, the option is reported. */
function disableIfCommented(option: NodeOption): NodeOption {
  return option.value.includes('<!--') ? { name: `${option.name} with a comment`, value: '' } : option
}

/** Writes only letters, digits and `%`, which neither Markdown nor a dialect reads as syntax. */
export function formatImageOptions(options: NodeOption[]): string {
  if (options.length === 0) return ''

  const escape = (mark: string) => `%${mark.charCodeAt(0).toString(16)}`
  const encoded = encodeURIComponent(JSON.stringify(options.map(disableIfCommented))).replaceAll(/[^a-z\d%]/gi, escape)
  return `${IMAGE_OPTIONS_START}${encoded}${IMAGE_OPTIONS_END}`
}

export function parseImageOptions(encoded: string): NodeOption[] {
  return JSON.parse(decodeURIComponent(encoded)) as NodeOption[]
}

/** Converts the attribute list of Pandoc or kramdown: `{#demo .wide loop=true}`. */
export function convertAttributeList(list: string): string {
  return formatImageOptions(parseOptions(list.replaceAll(/^\{:?|\}$/g, '')))
}
