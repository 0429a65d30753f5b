import type { SlideVersions } from './match-slides.ts'
import type { PartChecksums } from './merge-base.ts'
import type { SplitSlide } from './slide-parts.ts'
import { isWrittenForOldPicture, listPinnedParts } from './compare-pictures.ts'
import { hashName, hashParts, isSlideUnchanged, markFormerSlide, matchesBase } from './merge-base.ts'
import { BODY, COMMENT, listDifferentParts, NOTE, takeParts } from './slide-parts.ts'

export interface SlideOutcome {
  /** Undefined if the slide is left out. */
  merged?: SplitSlide
  nextBase?: PartChecksums
  /** What both files changed, and how to take the article's version. It follows the slide's name. */
  conflict?: string
  /** Hiding has replaced or removed an edit. */
  hasLostEdits?: boolean
  /** It keeps captions or notes that were written for another picture. */
  hasNewPicture?: boolean
  /** Its `clicks` was removed, because it counted steps that are gone. */
  hasLostClicks?: boolean
}

/** A slide keeps its URL, and stays hidden if it was hidden by hand. */
const KEYS_KEPT_ON_RESET = ['routeAlias', 'hide', 'disabled']

function formatPartName(name: string): string {
  return [BODY, NOTE, COMMENT].includes(name) ? `the ${name.slice(1, -1)}` : `"${name}"`
}

function mergeParts(edited: SplitSlide, generated: SplitSlide, base: PartChecksums): SlideOutcome {
  const different = listDifferentParts(edited, generated)
  const pinned = listPinnedParts(edited, generated, base)
  const unedited = different.filter(name => !pinned.includes(name) && matchesBase(edited, name, base))
  const conflicts = different.filter(name => !unedited.includes(name) && !matchesBase(generated, name, base))

  // A conflict keeps its old checksum, so that undoing the edit takes the article's version.
  const nextBase = hashParts(generated)
  for (const key of conflicts.map(hashName)) {
    if (base.has(key)) nextBase.set(key, base.get(key)!)
    else nextBase.delete(key)
  }

  const isUnedited = different.length > 0 && unedited.length === different.length
  const names = new Intl.ListFormat('en-GB').format(conflicts.map(formatPartName))
  return {
    merged: isUnedited ? generated : takeParts(edited, generated, unedited),
    nextBase,
    hasNewPicture: isWrittenForOldPicture(edited, generated, base),
    conflict:
      names &&
      `keeps your version of ${names}, which the article changed too. To take the article's, undo your edit and save the article`,
  }
}

/** Keeps what was edited by hand, and takes the rest from the article. */
export function mergeSlide({ edited, generated, base }: SlideVersions): SlideOutcome {
  if (!generated) {
    if (!base) return { merged: edited }
    if (edited && isSlideUnchanged(edited, base)) return {}

    // The base stays, because a section that is being moved leaves the article and returns.
    const conflict = edited && 'has left the article, but stays because you edited it. To follow the article, delete it'
    return { merged: edited, nextBase: markFormerSlide(base), conflict }
  }

  if (!base) {
    if (!edited || listDifferentParts(edited, generated).length === 0)
      return { merged: generated, nextBase: hashParts(generated) }
    const conflict =
      "was added here and in the article, so yours stays. To take the article's, delete yours and save the article"
    return { merged: edited, conflict }
  }

  if (edited) return mergeParts(edited, generated, base)
  if (isSlideUnchanged(generated, base)) return { nextBase: hashParts(generated) }
  const conflict = "changed in the article, but stays removed. To take the article's, restore it and save the article"
  return { nextBase: base, conflict }
}

/** Replaces a slide with the article's version, or removes it if there is none. */
export function resetSlide(slide: SlideVersions, replacement: SplitSlide | undefined): SlideOutcome {
  const outcome = mergeSlide(slide)
  const { merged } = outcome
  if (!merged) return outcome
  if (!replacement) return { hasLostEdits: true }

  const different = listDifferentParts(merged, replacement)
  const kept = different.filter(name => KEYS_KEPT_ON_RESET.includes(name))
  return {
    merged: takeParts(replacement, merged, kept),
    nextBase: slide.generated && hashParts(slide.generated),
    hasLostEdits: different.length > kept.length,
  }
}
