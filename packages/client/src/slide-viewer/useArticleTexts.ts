import type { ArticleTexts } from '../site/article-texts.ts'
import { shallowRef } from 'vue'
import { ARTICLE_TEXTS_META } from '../site/article-texts.ts'

/** The article's text for each slide. Only a site has any, and it downloads them when `load` is first called. */
export function useArticleTexts() {
  const url = document.querySelector<HTMLMetaElement>(`meta[name="${ARTICLE_TEXTS_META}"]`)?.content
  const texts = shallowRef<ArticleTexts>({})
  let isRequested = false

  async function load(): Promise<void> {
    if (!url || isRequested) return

    isRequested = true
    try {
      texts.value = await (await fetch(url)).json()
    } catch {
      // The network is down, so the next call tries again.
      isRequested = false
    }
  }

  return { hasTexts: url !== undefined, texts, load }
}
