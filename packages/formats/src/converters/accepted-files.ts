/** The file types that can be imported, by extension. */

export const isArticle = (path: string): boolean => /\.(?:md|markdown|mdx|qmd|rmd|txt)$/i.test(path)

/** By its name alone. An outline also has a `source:`, which the compiler checks. */
export const isOutline = (path: string): boolean => /\.outline\.md$/i.test(path)

/** Documents that Podium converts to Markdown itself. */
export const isDocument = (path: string): boolean => /\.(?:docx|ipynb)$/i.test(path)

/** Documents that only the CLI reads, through pandoc. */
export const isPandocDocument = (path: string): boolean => /\.(?:rst|tex|rtf|odt)$/i.test(path)

/** Formats that only `podium import` reads, because the author should check the result first. */
export const needsImport = (path: string): boolean => /\.(?:pptx|pdf|x?html?|mht(?:ml)?)$/i.test(path)

/** Files that `unpack` turns into articles and assets: ZIP archives and documents. */
export const isArchive = (path: string): boolean => isDocument(path) || /\.zip$/i.test(path)

/** Files that an article can reference: images, videos, fonts and included text. */
const RE_ASSET =
  /\.(?:png|jpe?g|gif|svg|webp|avif|mp4|mov|webm|mp3|m4a|ogg|wav|woff2?|ttf|otf|ya?ml|json|bib|py|js|ts|java|c|sh)$/i

export const isAcceptedFile = (path: string): boolean => isArticle(path) || isArchive(path) || RE_ASSET.test(path)

/** Whether the CLI converts a file to Markdown before it compiles it. */
export const isImported = (path: string): boolean => isDocument(path) || isPandocDocument(path)
