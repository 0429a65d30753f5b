/** The disk cache, and atomic writes. */
export type { CacheKey } from './src/cache.ts'
export {
  hashContent,
  hashFiles,
  hashRelativeFiles,
  listFilesRecursively,
  pruneCache,
  readCache,
  touchCache,
  writeCache,
} from './src/cache.ts'
export { renameUnlessExists, renameWithRetry, writeAndRename } from './src/write-and-rename.ts'
