/** The formats that issuers give their keys, so that scanners can find them. */
const KEY_FORMATS = [
  // OpenAI, Anthropic and compatible APIs
  /sk-(?=[\w-]{0,200}\d)[\w-]{0,200}[A-Za-z\d]{20}/,
  /(?:gh[pousr]_[A-Za-z\d]{36}|github_pat_\w{40})/,
  /glpat-[\w-]{20}/,
  // AWS
  /(?:AKIA|ASIA)[A-Z\d]{16}\b/,
  // Google
  /(?:AIza[\w-]{35}|GOCSPX-[\w-]{28}|ya29\.[\w-]{40})/,
  // Slack
  /(?:xox[abeprs]-\d[\w-]{20}|hooks\.slack\.com\/services\/\w{8,}\/\w{8,}\/\w{20})/,
  // Stripe
  /[rs]k_live_[A-Za-z\d]{20}/,
  // Hugging Face, npm, Groq, Replicate and DigitalOcean
  /(?:hf|npm|gsk|r8|dop_v1)_[A-Za-z\d]{34}/,
  /pypi-AgE[\w-]{40}/,
  // SendGrid
  /SG\.[\w-]{22}\.[\w-]{40}/,
  /BEGIN [A-Z ]{0,20}PRIVATE KEY-----\s+[A-Za-z\d+/]{60}/,
]
const RE_KEY = new RegExp(`\\b(?:${KEY_FORMATS.map(({ source }) => source).join('|')})[\\w-]*`, 'g')
/** Any other long, random value that is assigned to a name such as `api_key`. */
const RE_ASSIGNMENT =
  /(?:api[_-]?(?:key|token|secret)|(?:secret|access)[_-]?(?:key|token)|client[_-]?secret)["']?\]?[ \t]{0,9}[:=][ \t]{0,9}["']?(?=[a-z+/]{0,200}\d)(?=[\d+/]{0,200}[a-z])[a-z\d+/]{32,}/gi
/** The password in a URL, if it has letters and digits, isn't a tutorial's, and is for a host on the internet. */
const RE_URL_PASSWORD =
  /:\/\/[\w.%+-]{0,80}:(?![^@\s]{0,200}(?:pass|pwd|secret|token|test|change|123))(?=[^@\s]{0,200}\d)(?=[^@\s]{0,200}[a-z])[\w.%+!~-]{8,200}(?=@(?:[\w-]{1,63}\.){1,9}[a-z]{2})/gi
const PATTERNS = [RE_KEY, RE_ASSIGNMENT, RE_URL_PASSWORD]
const RE_PLACEHOLDER = /x{6}|example|your|placeholder|redacted|1234567890|abcdefgh/i

export const SECRET_WARNING = 'looks like an API key, and it is public. Replace it with a placeholder'

/** Returns the offsets of the strings that are shaped like API keys, apart from obvious placeholders. */
export function findSecrets(text: string): number[] {
  // `matchAll` copies its pattern, which takes longer than searching a short text.
  return PATTERNS.filter(pattern => text.search(pattern) >= 0)
    .flatMap(pattern => [...text.matchAll(pattern)])
    .filter(([key]) => !RE_PLACEHOLDER.test(key))
    .map(({ index }) => index)
}
