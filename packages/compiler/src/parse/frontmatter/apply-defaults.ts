import type { ArticleDefaults, ArticleMeta } from '../../model/article-meta.ts'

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
