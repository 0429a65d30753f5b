/** `UserError`, and checks for system errors. Browsers load it too. */
export {
  getErrorCode,
  isExpectedSystemError,
  rethrowUnlessSystemError,
  throwIfDiskIsFull,
  UserError,
} from './src/errors.ts'
