export { resolveIllustrations } from './resolve-illustrations.ts'
export { checkSnippetEdits as checkSlides } from './snippet-edits/check-snippet-edits.ts'
