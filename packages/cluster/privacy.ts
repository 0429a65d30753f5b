/** The filter that lists what may be published of a manifest, a request or a command. */
export type { Masker } from './src/privacy/create-masker.ts'
export { createMasker } from './src/privacy/create-masker.ts'
export { filterCommand, isPublicCommand, RE_WORD } from './src/privacy/filter-command.ts'
export { filterFile, filterRequest } from './src/privacy/filter-request.ts'
