/** Focus and keys of a command line on a slide. */
export { cancelTypeAhead, finishTypeAhead, startTypeAhead } from './src/ui/type-ahead.ts'
export { useButtonFocus } from './src/ui/useButtonFocus.ts'
export { handleBlankButton } from './src/ui/useClicker.ts'
export { usePromptFocus } from './src/ui/usePromptFocus.ts'
