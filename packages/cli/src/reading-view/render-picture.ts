import type { PagePicture, PageStep } from './page-picture.ts'
import type { PageContext } from './page.ts'
import { hashContent } from '#base/cache'
import { findStillStep, getStepId, listPhotoUrls } from '#client/pictures'
import { escapeHtml } from '../site/meta-tags.ts'
import { getPosingStep, listShownSteps } from './page-picture.ts'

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

/** An SVG in an `<img>` can't load photos, so a frame that has some is inline. */
function renderFallback({ frame }: PageStep, url: string, altText: string): string {
  if (listPhotoUrls(frame.wide).length === 0) return `<img loading="lazy" src="${url}" alt="${altText}">`
  return `<noscript>${frame.wide.replace('>', ' style="max-width:100%;height:auto">')}</noscript>`
}

/** Each caption has an image of its frame, which is displayed only without JavaScript. */
function renderStepList(steps: readonly PageStep[], file: string, still: number): string {
  const items = steps.map((step, index) => {
    const attributes = index === still ? ' class="now"' : ''
    const image = renderFallback(step, `scenes/${file}.${index}.svg`, index === still ? renderAltText(step) : '')
    const caption = step.caption ? `<p>${escapeHtml(step.caption)}</p>` : ''
    return `<li${attributes}>${image}${caption}</li>`
  })
  return `<ol class="step-list">${items.join('')}</ol>`
}

function renderControls({ scene }: PagePicture, { translate, links }: PageContext): string {
  const formatMessage = (key: string) => escapeHtml(translate({ key }))
  const canTry = links.cluster && scene?.links?.some(Boolean)
  const tryLabel = formatMessage(scene?.controlsHtml ? 'scene-controls.terminal' : 'reading.try')
  const tryLink = canTry ? `<a class="try" href="${links.cluster}" hidden>${tryLabel}</a>` : ''

  return (
    `<div class="step-controls"><span class="position"><bdi></bdi></span>${tryLink}` +
    `<button type="button" class="previous-step" aria-label="${formatMessage('scene.controls.previous')}"></button>` +
    `<button type="button" class="next-step">${formatMessage('scene.controls.next')}</button></div>`
  )
}

/** Only the first step has an element. The player opens a link to any other. */
function renderAnchor(id: string): string {
  return `<div class="step-anchor" id="${escapeHtml(getStepId(id, 0))}"></div>`
}

/** A link, because without JavaScript a step that is the URL's target displays all steps. */
function renderRestartLink(id: string, { translate }: PageContext): string {
  const label = escapeHtml(translate({ key: 'reading.restart' }))
  return `<a class="restart" href="#${escapeHtml(getStepId(id, 0))}">${label}</a>`
}

/** The replies share one cell, so the text doesn't move when the reader chooses. */
function renderFeedback({ feedback }: PageStep, { translate }: PageContext): string {
  if (!feedback) return ''

  const prompt = `<p class="now">${escapeHtml(translate({ key: 'reading.choose' }))}</p>`
  const replies = Object.entries(feedback).map(
    ([name, { text, isRight }]) =>
      `<p class="${isRight ? 'right' : 'wrong'}" data-reply="${escapeHtml(name)}">${escapeHtml(text)}</p>`,
  )
  return `<div class="feedback" aria-live="polite">${prompt}${replies.join('')}</div>`
}

function findPictureId(picture: PagePicture, { pictures }: PageContext): string {
  return [...pictures].find(([, other]) => other === picture)![0]
}

function renderFigure(picture: PagePicture, id: string, content: string[]): string {
  const attributes = `class="player${picture.scene ? ' scene' : ''}" data-file="${getPictureFile(picture)}"`
  const opening = picture.scene?.opensAtStart ? ' data-opens-at-start' : ''
  return `<figure ${attributes}${opening}>${renderAnchor(id)}${content.join('')}</figure>`
}

function renderStage(step: PageStep, bar: string, context: PageContext): string {
  return `<div class="stage">${renderView(step)}<div class="step-bar">${bar}</div>${renderFeedback(step, context)}</div>`
}

/** Renders one of `context.pictures` at its key step, for step-player.ts. */
export function renderPicture(picture: PagePicture, context: PageContext): string {
  const id = findPictureId(picture, context)
  const steps = listShownSteps(picture)
  const still = findStillStep(steps)

  const { controlsHtml, simplified } = (!picture.isQuestion && picture.scene) || {}
  const hasSteps = steps.length > 1 || controlsHtml !== undefined
  const bar = renderStepList(steps, getPictureFile(picture), still) + (hasSteps ? renderControls(picture, context) : '')

  return renderFigure(picture, id, [
    renderStage(steps[still]!, bar, context),
    controlsHtml ? `<div class="scene-controls">${controlsHtml}</div>` : '',
    hasSteps ? renderRestartLink(id, context) : '',
    simplified ? `<figcaption>${escapeHtml(simplified)}</figcaption>` : '',
  ])
}

/** The ID of the figure that poses a question. A longer picture follows in full, and keeps its URLs. */
export function getPosingFigureId(picture: PagePicture, context: PageContext): string {
  return findPictureId(picture, context) + (picture.steps.length > 1 ? '~question' : '')
}

/** Renders the step that poses a question, without controls. */
export function renderFirstStep(picture: PagePicture, context: PageContext, question: string): string {
  const id = getPosingFigureId(picture, context)
  const step = getPosingStep(picture, question)
  return renderFigure(picture, id, [renderStage(step, renderStepList([step], getPictureFile(picture), 0), context)])
}
