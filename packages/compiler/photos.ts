/** Crops images, and finds the photos and shared parts that a drawing may show. */
export { getDrawingKey, hasReferences, isDrawingFile } from './src/model/drawing-location.ts'
export { limitDrawings } from './src/transform/images/limit-drawings.ts'
export type { Region } from './src/transform/images/parse-region.ts'
export { parseRegion, RE_CROP } from './src/transform/images/parse-region.ts'
export { createPhotoLookup, listHrefUrls, normalizePath } from './src/transform/images/photo-lookup.ts'
