/** Podium's folders, and path helpers. */
export {
  cacheFolder,
  getAddonPath,
  isWithin,
  projectRoot,
  resolveProjectPath,
  REUSABLE_FOLDER_PREFIX,
  toRelativeCssUrl,
  toViteFsUrl,
  workingDirectory,
} from './src/paths.ts'
