/** Decodes the text files other than articles, with errors that name the line and a fix. */
export { decodeFile, isEncodingError, readUtf8File } from './src/decode-file.ts'
