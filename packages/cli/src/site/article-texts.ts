/** The article's text for each slide is a file that the slides fetch, so that rewording it doesn't change them. */
import type { SlideInfo } from '@slidev/types'
import type { ArticleTexts } from '#client/site'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { hashContent } from '#base/cache'
import { ARTICLE_TEXTS_META } from '#client/site'
import { renderArticlePassages } from '../slidev/render-article-passages.ts'
import { listPageCodePoints } from '../slidev/subset-fonts.ts'

/** @param slides the visible ones */
export function renderArticleTexts(slides: readonly SlideInfo[]): ArticleTexts {
  const entries = slides.map(({ index, note = '', frontmatter: { articleNotes = [] } }) => [
    index + 1,
    renderArticlePassages(note, articleNotes),
  ])
  return Object.fromEntries(entries.filter(([, html]) => html))
}

/** Tells Slidev's build what the texts need from the slides' fonts and styles. */
export async function getArticleTextEnv(texts: ArticleTexts): Promise<NodeJS.ProcessEnv> {
  const html = Object.values(texts)
  return {
    // With Podium's own characters, so that an edit rarely changes the list.
    PODIUM_TEXT_CHARACTERS: String.fromCodePoint(...(await listPageCodePoints(html))),
    PODIUM_TEXT_FORMULAS: html.some(text => text.includes('class="katex')) ? 'yes' : '',
  }
}

/** Adds the texts to a built deck. With a hash in the file's name, no cache can pair them with other slides. */
export async function writeArticleTexts(texts: ArticleTexts, folder: string): Promise<void> {
  if (Object.keys(texts).length === 0) return

  const json = JSON.stringify(texts)
  const file = `assets/article-texts-${hashContent(json).slice(0, 8)}.json`
  await writeFile(join(folder, file), json)

  const page = join(folder, 'index.html')
  const html = await readFile(page, 'utf8')
  await writeFile(page, html.replace('</head>', `<meta name="${ARTICLE_TEXTS_META}" content="./${file}">\n$&`))
}
