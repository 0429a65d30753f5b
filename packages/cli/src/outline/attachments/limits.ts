/** For one call, unless `--max-images` is lower. No call shows more of the article's figures. */
export const MAX_ATTACHMENTS = 20

/** In px. Models scale larger images down, or reject them. */
export const MAX_SIZE = { width: 1600, height: 2000 }

export function describeLimit(maxImages: number): string {
  return `more than ${maxImages} ${maxImages === 1 ? 'image' : 'images'}`
}
