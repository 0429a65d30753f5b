import type { EditorDiagnostic } from './worker/types.ts'
import { getMessages, resolveLanguage } from '#client/messages'

/** The UI language: `?lang=fr`, otherwise the browser's. Slides use the article's language instead. */
export const pageLanguage = resolveLanguage(new URLSearchParams(location.search).get('lang') ?? navigator.language)

export const translate = getMessages('editor', pageLanguage)

export function formatProblem({ line, message }: EditorDiagnostic): string {
  return line ? translate('line-message', { line, message }) : message
}

/** Returns a short label for a directive. */
export function getDirectiveLabel(directive: string): string {
  const key = `directive-${directive}`
  return translate.has(key) ? translate(key) : directive
}
