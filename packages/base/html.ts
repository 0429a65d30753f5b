/** Escapes text for markup. Browsers load it too. */
export { escapeHtml } from './src/escape-html.ts'
