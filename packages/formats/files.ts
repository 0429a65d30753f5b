/** Tells files apart by their names. */
export {
  isAcceptedFile,
  isArchive,
  isArticle,
  isDocument,
  isImported,
  isOutline,
  isPandocDocument,
  needsImport,
} from './src/converters/accepted-files.ts'
export { maskInertText } from './src/converters/mask-latex.ts'
export type {
  Crop,
  ImportedFile,
  ImportOptions,
  ImportResult,
  ImportWarningType,
  WarningSink,
} from './src/converters/types.ts'
export type { InputPath } from './src/input-paths.ts'
export { isInputPath, listInputPaths } from './src/input-paths.ts'
export { getMimeType } from './src/mime-types.ts'
