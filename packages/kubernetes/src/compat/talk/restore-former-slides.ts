import type { CaptionSources } from '#cli/extension'
import type { DeckEntry, SlideConfig } from '#compiler/config'
import type { FormerSlide } from './former-slides.ts'
import { listCaptionIds } from '#compiler/inputs'
import { hasCatalogCaptions, upgradeCaptions } from './captions.ts'
import { FORMER_SLIDES } from './former-slides.ts'

/** A translation can have any file name, and another article can share a section ID or two by chance. */
function isTalk({ slides = {} }: DeckEntry): boolean {
  const shared = Object.keys(slides).filter(id => FORMER_SLIDES.has(id))
  return shared.length >= FORMER_SLIDES.size / 2
}

function restoreSlide({ props, keyStep, ...kept }: SlideConfig, { options, clicks }: FormerSlide): SlideConfig {
  return { ...kept, ...options, steps: Array.from({ length: clicks }, () => []) }
}

/** See `CaptionExtension`. */
export function restoreFormerSlides(config: DeckEntry, { listTargets, editedSlides }: CaptionSources): DeckEntry {
  if (!isTalk(config)) return config

  const targets = listTargets()
  const slides = { ...config.slides }

  for (const [id, former] of FORMER_SLIDES) {
    const slide = slides[id]
    if (!slide || !listCaptionIds(slide).includes(former.currentId)) continue

    const isMarked = targets.some(({ sectionId, captionId }) => sectionId === id && captionId === former.currentId)
    const isKeptByHand = editedSlides?.get(id)?.captionIds.includes(former.formerId)
    if (!isMarked || isKeptByHand || hasCatalogCaptions(former.formerId, config.language))
      slides[id] = restoreSlide(slide, former)
  }
  return { ...config, slides }
}

/** Today's article has no cues for a former picture, so each click's caption is its cue. */
export function listFormerCues(sectionId: string, slide: SlideConfig, language: string): string[] | undefined {
  const formerId = FORMER_SLIDES.get(sectionId)?.formerId
  if (!formerId || !listCaptionIds(slide).includes(formerId)) return undefined

  return upgradeCaptions(formerId, language)?.with(0, '')
}
