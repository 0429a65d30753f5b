/** The article's HTML, by slide number. */
export type ArticleTexts = Record<number, string>

/** The `<meta>` tag of a site's slides that has the URL of their texts. */
export const ARTICLE_TEXTS_META = 'podium-article-texts'
