import type { Page } from 'playwright-core'
import type { DiagramIcons } from '#diagrams/icons'
import type { ArticleDiagrams } from '../deck/render-diagrams.ts'
import type { SvgFrame } from './page-picture.ts'
import { renderWithCache } from '../deck/diagram-cache.ts'
import { logWarning } from '../log/log.ts'

async function renderForPhone(page: Page, source: string, icons?: DiagramIcons): Promise<string | undefined> {
  const { renderPortraitDiagram } = await import('#diagrams/render')
  return (await renderPortraitDiagram(page, source, '', false, icons))?.svg
}

/** Renders portrait versions for phones. An entry is undefined if the diagram can't be made narrow. */
async function renderPortraitVariants(
  { diagrams, icons }: ArticleDiagrams,
  article: string,
): Promise<(string | undefined)[]> {
  const sources = [...diagrams.keys()]
  const results = await renderWithCache('portrait', sources, renderForPhone, icons)
  return sources.map(source => {
    const { value, error } = results.get(source)!
    if (error !== undefined)
      logWarning(`a diagram in ${article} has no portrait layout and will be small on phones: ${error.split('\n')[0]}`)
    return value
  })
}

/**
 * Returns an article's diagrams by name, in landscape and portrait. In portrait, a sequence diagram that
 * spans several slides is one image, so its other parts are empty.
 * @param drawn the diagrams of the slides
 * @param article its name in messages
 * @param includePortrait false for print
 */
export async function loadArticleDiagrams(
  drawn: ArticleDiagrams,
  article: string,
  includePortrait: boolean,
): Promise<Map<string, SvgFrame>> {
  const { diagrams, files } = drawn
  const wide = new Map(
    [...files].map(([name, bytes]) => [name.replace(/^.*[\\/]|\.svg$/g, ''), new TextDecoder().decode(bytes)]),
  )
  const portraits = includePortrait ? await renderPortraitVariants(drawn, article) : []
  return new Map(
    [...diagrams.values()].flatMap((parts, diagramIndex) =>
      parts.map(({ name }, partIndex) => {
        const portrait = portraits[diagramIndex]
        return [name, { wide: wide.get(name)!, portrait: portrait && partIndex > 0 ? '' : portrait }] as const
      }),
    ),
  )
}
