/** Reads and checks a scene's input. */
export type { FieldFilter } from './src/frames/field-filters.ts'
export {
  isObject,
  keepDigest,
  keepEach,
  keepFields,
  keepMap,
  keepOnlyFields,
  keepScalar,
  keepScalars,
  redact,
} from './src/frames/field-filters.ts'
export type { InputValue } from './src/frames/input.ts'
export {
  createInputError,
  noInput,
  readBoolean,
  readChoice,
  readFields,
  readInteger,
  readList,
  readQuantity,
  readString,
} from './src/frames/input.ts'
export { removeIndent } from './src/frames/remove-indent.ts'
export type { Scene, Show, Warn } from './src/frames/scene.ts'
export { SceneInputError } from './src/frames/scene.ts'
