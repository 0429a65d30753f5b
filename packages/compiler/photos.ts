/** Crops images, and finds those that a drawing may show. */
export type { Region } from './src/transform/images/parse-region.ts'
export { parseRegion, RE_CROP } from './src/transform/images/parse-region.ts'
export { allowPhotos, createPhotoLookup } from './src/transform/images/photo-lookup.ts'
