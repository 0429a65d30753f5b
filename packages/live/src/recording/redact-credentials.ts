/** Group 1 is the text before the credential. Repeats are bounded to keep matching linear. */
const CREDENTIAL_PATTERNS: readonly RegExp[] = [
  // User and password in a URL
  /(:\/\/)[^\s/]{1,512}(?=@)/g,
  // Authorization header
  /\b(Bearer |Basic )[\w+/=.~-]{12,}/g,
  // JSON Web Token, AWS access key, GitHub token
  /(^|\W)(?:eyJ[\w.-]{16,}|A[KS]IA[A-Z\d]{16}|gh[oprsu]_\w{20,})/g,
  // `password=…` or `"token": "…"`. A bare `secret: text` is usually an error chain.
  /((?:passw(?:or)?d|secret|token|(?:api|access)[_-]?key|signature|credential)s?(?:=|\\?": ?))(?:\\?"[^"]{0,4096}"|[^\s&",]+)/gi,
  // A validation error quotes the rejected value, which can be a variable or an argument.
  /(\.(?:env|args|command)\b[^\s:]{0,64}: Invalid value: )"(?:[^"\\]|\\.){0,4096}"/g,
]

/** Replaces the credentials that a warning quotes with an ellipsis. */
export function redactCredentials(message: string): string {
  return CREDENTIAL_PATTERNS.reduce((text, pattern) => text.replace(pattern, '$1…'), message)
}
