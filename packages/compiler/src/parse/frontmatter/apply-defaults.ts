import type { ArticleMeta } from './frontmatter.ts'

/** Front matter that a course gives its lessons. */
export type ArticleDefaults = Partial<Pick<ArticleMeta, 'authors' | 'footer' | 'look' | 'site'>>

/** Fills in what an article's front matter leaves out. */
export function applyDefaults(meta: ArticleMeta, { authors = [], footer, look, site }: ArticleDefaults): ArticleMeta {
  return {
    ...meta,
    authors: meta.authors.length > 0 ? meta.authors : authors,
    footer: meta.footer ?? footer,
    site: meta.site ?? site,
    look: {
      theme: meta.look?.theme ?? look?.theme,
      logo: meta.look?.logo ?? look?.logo,
      colour: meta.look?.colour ?? look?.colour,
      font: meta.look?.font ?? look?.font,
    },
  }
}
