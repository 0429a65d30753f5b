/** Reads the message catalogues, in Node. */
export { getCatalog } from './src/locales/catalogs.ts'
export {
  listCatalogFiles,
  listLanguages,
  LOCALE_FOLDERS,
  readMessages,
  readNamespace,
  readPresenter,
} from './src/locales/read.ts'
