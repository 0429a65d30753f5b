/** Text as it stands in markup. */
export function escape(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;')
}

/** What others are told of a page when somebody shares its address. */
export interface Shared {
  title: string
  description?: string
  author?: string
  /** address of a picture of 1225 × 690 px */
  picture: string
  /** `article`, or a page of the web like any other. */
  type?: 'article' | 'website'
}

export function sharedTags({ title, description, author, picture, type = 'website' }: Shared): string {
  const tags = [
    ['name', 'description', description],
    ['name', 'author', author],
    ['property', 'og:type', type],
    ['property', 'og:title', title],
    ['property', 'og:description', description],
    ['property', 'og:image', picture],
    ['property', 'og:image:width', '1225'],
    ['property', 'og:image:height', '690'],
    ['name', 'twitter:card', 'summary_large_image'],
  ]
  return tags
    .flatMap(([kind, name, content]) => (content ? [`<meta ${kind}="${name}" content="${escape(content)}">`] : []))
    .join('\n')
}
