import type { PagePicture, PageStep } from './page-picture.ts'
import type { PageContext } from './page.ts'
import { hashContent } from '../../cache.ts'
import { escapeHtml } from '../meta-tags.ts'
import { listShownSteps } from './page-picture.ts'

const RE_SIZE = /width="([\d.]+)" height="([\d.]+)"/
const RE_DESCRIPTION = /<desc[^>]*>([^<]*)</

/** The base name of a picture's files, with a content hash. */
export function getPictureFile({ steps, scene }: PagePicture): string {
  return scene?.file ?? `picture-${hashContent(JSON.stringify(steps)).slice(0, 8)}`
}

/** Reserves the picture's space, so that the text doesn't move when it loads. */
function renderView({ frame }: PageStep): string {
  const wide = RE_SIZE.exec(frame.wide)!.slice(1)
  const portrait = RE_SIZE.exec(frame.portrait ?? '')?.slice(1)
  const style = `--width:${wide[0]}px;--wide:${wide.join('/')}${portrait ? `;--portrait:${portrait.join('/')}` : ''}`

  return `<div class="view" style="${style}"${portrait ? ' data-portrait' : ''}><div class="picture"></div></div>`
}

function renderAltText({ frame, altText }: PageStep): string {
  return altText ? escapeHtml(altText) : (RE_DESCRIPTION.exec(frame.wide)?.[1] ?? '')
}

/** Each caption has an image of its frame, which is displayed only in print and without JavaScript. */
function renderStepList(picture: PagePicture, file: string): string {
  const items = listShownSteps(picture).map((step, index) => {
    const cluster = picture.scene?.runs[index]
    const image = `<img loading="lazy" src="scenes/${file}.${index}.svg" alt="${index === 0 ? renderAltText(step) : ''}">`
    const caption = step.caption ? `<p>${escapeHtml(step.caption)}</p>` : ''
    return `<li${cluster ? ` data-runs="${cluster}"` : ''}>${image}${caption}</li>`
  })
  return `<ol class="step-list">${items.join('')}</ol>`
}

function renderControls({ scene }: PagePicture, { translate, links }: PageContext): string {
  const formatMessage = (key: string) => escapeHtml(translate({ key }))
  const canTry = links.cluster && (scene?.links || scene?.runs.some(Boolean))
  const tryLink = canTry ? `<a class="try" href="${links.cluster}" hidden>${formatMessage('reading.try')}</a>` : ''

  return (
    `<div class="step-controls"><span class="position"><bdi></bdi></span>${tryLink}` +
    `<button type="button" class="previous-step" aria-label="${formatMessage('scene.controls.previous')}"></button>` +
    `<button type="button" class="next-step">${formatMessage('scene.controls.next')}</button></div>`
  )
}

/** Renders a picture for step-player.ts. */
export function renderPicture(picture: PagePicture, context: PageContext): string {
  const steps = listShownSteps(picture)
  const file = getPictureFile(picture)
  const controls = steps.length > 1 ? renderControls(picture, context) : ''
  const note = picture.isQuestion ? undefined : picture.scene?.simplified

  return (
    `<figure class="player${picture.scene ? ' scene' : ''}" data-file="${file}">` +
    `<div class="stage">${renderView(steps[0]!)}` +
    `<div class="step-bar">${renderStepList(picture, file)}${controls}</div></div>` +
    `${note ? `<figcaption>${escapeHtml(note)}</figcaption>` : ''}</figure>`
  )
}
