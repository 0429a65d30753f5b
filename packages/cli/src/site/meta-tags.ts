import { escapeHtml } from '#client/text'

export { escapeHtml }

export function isRightToLeft(language: string): boolean {
  return /^(?:ar|fa|he|ur|ps|yi|dv|ckb|sd|ug)(?:-|$)/i.test(language)
}

/** Open Graph data for link previews. */
export interface LinkPreview {
  title: string
  description?: string
  author?: string
  /** URL of a 1225 × 690 px image. */
  image: string
  /** Defaults to `website`. */
  type?: 'article' | 'website'
}

export function renderMetaTags({ title, description, author, image: picture, type = 'website' }: LinkPreview): string {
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
    .flatMap(([kind, name, content]) => (content ? [`<meta ${kind}="${name}" content="${escapeHtml(content)}">`] : []))
    .join('\n')
}

/** Renders a link's `download` attribute, with its leading space. */
export function renderDownload(fileName: string | undefined): string {
  return fileName ? ` download="${escapeHtml(fileName)}"` : ''
}
