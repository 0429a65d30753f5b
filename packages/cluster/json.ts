/** Compares and patches JSON values as the API server does. */
export { applyMergePatch, isDeepEqual, isObject } from './src/json.ts'
