import type { CaptionExtension } from '#cli/extension'
import { listFormerCaptions, MOVED_CAPTION_IDS, upgradeCaptions, upgradePassage } from '../compat/talk/captions.ts'
import { FORMER_SLIDES } from '../compat/talk/former-slides.ts'
import { restoreFormerSlides } from '../compat/talk/restore-former-slides.ts'

const extension: CaptionExtension = {
  ids: MOVED_CAPTION_IDS,
  upgradeCaptions,
  upgradePassage,
  getRedrawnId: sectionId => FORMER_SLIDES.get(sectionId)?.currentId,
  listFormerCaptions,
  restoreFormerSlides,
}

export default extension
