import type { CaptionExtension } from '#cli/extension'
import { MOVED_CAPTION_IDS, upgradeCaptions, upgradePassage } from '../compat/talk/captions.ts'

const extension: CaptionExtension = { ids: MOVED_CAPTION_IDS, upgradeCaptions, upgradePassage }

export default extension
