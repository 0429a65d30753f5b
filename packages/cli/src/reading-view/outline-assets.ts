import type { OutlineContent } from '../deck/types.ts'
import type { ArticleSvgs } from './article-pictures.ts'
import { readFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { listOutlineImages } from '#compiler/outline'
import { loadArticleDiagrams } from './article-diagrams.ts'

/** The pictures of an outline's passages. */
export interface OutlineAssets extends Required<ArticleSvgs> {
  /** By path, relative to the page. */
  images: Map<string, Uint8Array>
}

/** Reads the pictures of an outline's passages from the folder of its compiled deck. */
export async function loadOutlineAssets(
  { passages, diagrams: drawn }: OutlineContent,
  { entry, article }: { entry: string; article: string },
  includePortrait: boolean,
): Promise<OutlineAssets> {
  const diagrams = await loadArticleDiagrams(drawn, article, includePortrait)
  const drawings = new Map<string, string>()
  const images = new Map<string, Uint8Array>()
  const addImage = async (url: string) => images.set(join(url), await readFile(join(dirname(entry), url)))

  for (const { url, data } of listOutlineImages(passages)) {
    if (data?.poster) await addImage(data.poster)
    for (const photo of data?.svgDrawing?.photoUrls ?? []) await addImage(photo)
    if (!data?.drawing) await addImage(url)
    else if (data.svgDrawing)
      drawings.set(data.drawing, await readFile(join(dirname(entry), 'images', `${data.drawing}.svg`), 'utf8'))
  }
  return { diagrams, drawings, images }
}
