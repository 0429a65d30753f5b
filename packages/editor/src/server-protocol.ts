/** How the editor talks to `podium present`. Paths are relative to the editor's URL. */
export const editorProtocol = {
  /** GET and PUT, with the version as `ETag` and `If-Match` */
  text: 'article',
  /** Lists the files that the article needs; `files/0` returns the first. */
  files: 'files',
  /** Set on the `<html>` element when the editor is served with an article. */
  attribute: 'data-served',
} as const

/**
 * Why a save failed: the `file` is read-only, the `folder` is read-only, the disk is `full`, the file can't be replaced
 * in `place`, or another program has it `open`.
 */
export type SaveFailure = 'file' | 'folder' | 'full' | 'place' | 'open'
