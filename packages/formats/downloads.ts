/** Names and recognizes the local copy of a remote image. */
export { COPY_FOLDER, COPY_TYPES, getCopyStem, listCopyPaths } from './src/images/downloaded-copy.ts'
