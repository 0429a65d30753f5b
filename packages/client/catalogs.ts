/** Reads the message catalogues, in Node. */
export { getCatalog } from './src/locales/catalogs.ts'
export { FALLBACK_SUFFIX } from './src/locales/fallback.ts'
export {
  listCatalogFiles,
  listLanguages,
  LOCALE_FOLDERS,
  readMessages,
  readNamespace,
  readPresenter,
} from './src/locales/read.ts'
