import { shallowReactive } from 'vue'

/**
 * Article HTML by slide number. Filled only in a built site, by the script that `importArticleText` adds to each slide.
 */
export const articleTexts = shallowReactive(new Map<number, string>())

export function addText(slide: number, html: string): void {
  articleTexts.set(slide, html)
}
