/** Reads keyboard shortcuts on any layout. */
export { getLatinKey, getShortcutKey } from './src/shared/shortcut-keys.ts'
