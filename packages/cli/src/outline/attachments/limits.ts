export const MAX_ATTACHMENTS = 20
export const OVER_LIMIT = `more than ${MAX_ATTACHMENTS} images`

/** In px. Models scale larger images down, or reject them. */
export const MAX_SIZE = { width: 1600, height: 2000 }
