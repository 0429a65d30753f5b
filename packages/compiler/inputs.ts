/** Decodes and validates the compiler's inputs. The dev server waits for these, so they don't load the Markdown parser. */
export { checkSlideOptions } from './src/layout/check-slide-options.ts'
export { listCaptionIds } from './src/model/caption-ids.ts'
export { decodeArticle, MAX_ARTICLE_BYTES } from './src/parse/decode-article.ts'
export { findSecretLines, isSecretFile } from './src/parse/includes/secret-files.ts'
