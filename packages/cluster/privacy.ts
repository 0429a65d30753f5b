/** The filter that lists what may be published of a manifest, a request, a command or its output. */
export type { Masker } from './src/privacy/create-masker.ts'
export { createMasker } from './src/privacy/create-masker.ts'
export { filterCommand, isPublicCommand, RE_WORD } from './src/privacy/filter-command.ts'
export type { KnownValues, OutputContext } from './src/privacy/filter-output.ts'
export { addValues, createKnownValues, filterOutput, listWords } from './src/privacy/filter-output.ts'
export {
  filterFile,
  filterRequest,
  listFileValues,
  listObjectValues,
  listRequestValues,
} from './src/privacy/filter-request.ts'
export { MASK, RE_SIMULATED_IP } from './src/privacy/public-lists.ts'
