import type { PagePicture, SceneExtras, SvgFrame } from './page-picture.ts'
import type { PageContext } from './page.ts'
import { hashContent } from '../../cache.ts'
import { escapeHtml } from '../meta-tags.ts'

/** Renders a scene with its captions as a list, which works without JavaScript. */
function renderScene(
  { steps, isQuestion }: PagePicture,
  { file, wide, portrait, simplified, runs, links: stepLinks }: SceneExtras,
  { translate, links }: PageContext,
): string {
  const formatMessage = (key: string, params = {}) => escapeHtml(translate({ key: `reading.${key}`, params }))
  const [first] = steps
  const stills =
    `<noscript><picture><source media="(max-width: 640px)" srcset="scenes/${file}.portrait.svg">` +
    `<img src="scenes/${file}.wide.svg" alt="${escapeHtml(first!.altText || first!.caption || '')}" ` +
    `width="${wide.size[0]}" height="${wide.size[1]}"></picture></noscript>`
  const size = `--wide:${wide.size.join('/')};--portrait:${portrait.size.join('/')}`
  const view = `<div class="view" style="${size}"><div class="picture" data-file="${file}">${stills}</div></div>`
  if (isQuestion) return `<figure class="scene still">${view}</figure>`
  const items = steps
    .map(
      ({ caption = '' }, index) =>
        `<li${runs[index] ? ` data-runs="${runs[index]}"` : ''}><p>${escapeHtml(caption)}</p></li>`,
    )
    .join('')
  const tryLink =
    links.cluster && (stepLinks || runs.some(Boolean))
      ? ` <a class="try" href="${links.cluster}" hidden>${formatMessage('try')}</a>`
      : ''
  const bar =
    `<p class="place"><span class="bar">${'<i></i>'.repeat(steps.length)}` +
    `</span> <span class="position">${formatMessage('steps', { count: steps.length })}</span>${tryLink}</p>`
  return (
    `<figure class="scene"><div class="stage">${view}${bar}</div><ol ` +
    `class="sentences">${items}</ol>${simplified ? `<figcaption>${escapeHtml(simplified)}</figcaption>` : ''}</figure>`
  )
}

function getSvgSize(svg: string) {
  return /width="([\d.]+)" height="([\d.]+)"/.exec(svg)!.slice(1) as [width: string, height: string]
}

/** Reserves space for a diagram, which loads lazily. On a phone, it scrolls unless it has a portrait version. */
function renderDiagram(diagram: SvgFrame, id: string): string {
  const { wide, portrait } = diagram
  const [width, height] = getSvgSize(wide)
  const files = {
    wide: `scenes/${getDiagramFileName(id, diagram, 'wide')}`,
    portrait: `scenes/${getDiagramFileName(id, diagram, 'portrait')}`,
  }
  const still =
    `<noscript><picture>${portrait ? `<source media="(max-width: 640px)" srcset="${files.portrait}">` : ''}<img ` +
    `src="${files.wide}" alt="${/<desc[^>]*>([^<]*)</.exec(wide)?.[1] ?? ''}" width="${width}" height="${height}">` +
    '</picture></noscript>'
  const portraitFile = portrait ? ` data-portrait="${files.portrait}"` : ''
  const portraitSize = portrait ? `;--portrait:${getSvgSize(portrait).join('/')}` : ''
  return (
    `<figure class="drawing" tabindex="0" data-wide="${files.wide}"${portraitFile} ` +
    `style="--wide:${width}/${height};--height:${height}px${portraitSize}">${still}</figure>`
  )
}

/** File name, with a content hash, of a diagram. */
export function getDiagramFileName(id: string, diagram: SvgFrame, shape: 'wide' | 'portrait'): string {
  return `diagram-${id}-${hashContent(diagram[shape] ?? '').slice(0, 8)}.${shape}.svg`
}

export function renderPicture(picture: PagePicture, id: string, context: PageContext): string {
  if (picture.scene) return renderScene(picture, picture.scene, context)
  return picture.steps
    .map(({ frame, caption }) => renderDiagram(frame, id) + (caption ? `<p>${escapeHtml(caption)}</p>` : ''))
    .join('')
}
