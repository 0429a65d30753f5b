import type { MigrationExtension } from '#cli/extension'
import { listParagraphChecksums, listRewordedChecksums, SPLIT_SLIDE } from '../migrations/moved-sections.ts'
import { REDRAWN_PICTURES, REDRAWS_IN_PLACE } from '../migrations/redrawn-pictures.ts'

const extension: MigrationExtension = {
  redrawnPictures: REDRAWN_PICTURES,
  redrawsInPlace: REDRAWS_IN_PLACE,
  listParagraphChecksums,
  listRewordedChecksums,
  splitSlide: SPLIT_SLIDE,
}

export default extension
