import type { IncomingMessage, ServerResponse } from 'node:http'
import { Buffer } from 'node:buffer'
import { createHash, randomInt, timingSafeEqual } from 'node:crypto'

/** Letters and digits without look-alikes. */
const ALPHABET = 'abcdefghjkmnpqrstuvwxyz23456789'
/** Limit on wrong passwords per IP address. */
const MAX_ATTEMPTS_PER_MINUTE = 10
const MINUTE_MS = 60_000

const LOGIN_PAGE = `<!DOCTYPE html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Password</title>
<style>
:root { color-scheme: light dark; font: 1.25rem/1.4 system-ui, sans-serif }
body { min-height: 90vh; display: grid; place-items: center }
form { display: grid; gap: .75rem; width: min(18rem, 90vw) }
input, button { font: inherit; padding: .5rem }
</style>
<form>
<label for="password">Password of this talk</label>
<input id="password" name="password" type="password" autocomplete="off" autofocus required>
<button>Open</button>
</form>
`

/** Generates an eight-character password that is easy to type on a phone. */
export function generatePassword(): string {
  return Array.from({ length: 8 }, () => ALPHABET[randomInt(ALPHABET.length)]).join('')
}

function hashSecret(text: string): string {
  return createHash('sha256').update(`podium ${text}`).digest('hex')
}

function isEqualTimingSafe(actual: string, expected: string): boolean {
  return timingSafeEqual(Buffer.from(hashSecret(actual)), Buffer.from(hashSecret(expected)))
}

/**
 * Reads the password from a URL in both forms: form-encoded, and as Slidev prints it (unescaped, with a trailing
 * slash).
 */
function parsePasswordCandidates(url: string): string[] {
  const query = url.slice(url.indexOf('?'))
  const raw = /[?&]password=([^&]*)/.exec(query)?.[1]
  return raw === undefined
    ? []
    : [raw, new URLSearchParams(query).get('password')!].flatMap(text => [text, text.replace(/\/$/, '')])
}

/** Password authentication for the dev server. */
export interface PasswordGate {
  /** Whether a request has the password or a valid session cookie. Sets the cookie after a successful login. */
  authenticate: (request: IncomingMessage, response?: ServerResponse) => boolean
  /** Responds with the login form only. */
  sendLoginPage: (response: ServerResponse) => void
}

export function createPasswordGate(password: string): PasswordGate {
  // The cookie value survives a server restart, so nobody has to log in again mid-talk.
  const key = hashSecret(password)
  const failedAttempts = new Map<string, { count: number; since: number }>()

  function checkPassword({ url, socket }: IncomingMessage): boolean {
    const candidates = parsePasswordCandidates(url ?? '')
    if (candidates.length === 0) return false
    const address = socket.remoteAddress ?? ''
    const last = failedAttempts.get(address)
    const { count, since } = last && Date.now() - last.since < MINUTE_MS ? last : { count: 0, since: Date.now() }
    if (count >= MAX_ATTEMPTS_PER_MINUTE) return false
    const isCorrect = candidates.some(text => isEqualTimingSafe(text, password))
    if (!isCorrect) failedAttempts.set(address, { count: count + 1, since })
    return isCorrect
  }

  return {
    authenticate(request, response) {
      // Cookies are shared across ports, so the name includes the port.
      const name = `podium-${request.socket.localPort}`
      const cookieValue = request.headers.cookie
        ?.split(/;\s*/)
        .find(cookie => cookie.startsWith(`${name}=`))
        ?.slice(name.length + 1)
      if (cookieValue !== undefined && isEqualTimingSafe(cookieValue, key)) return true
      const isAuthenticated = checkPassword(request)
      if (isAuthenticated) response?.setHeader('Set-Cookie', `${name}=${key}; Path=/; HttpOnly; SameSite=Strict`)
      return isAuthenticated
    },
    sendLoginPage(response) {
      response
        .writeHead(401, { 'Content-Type': 'text/html; charset=utf-8', 'Cache-Control': 'no-store' })
        .end(LOGIN_PAGE)
    },
  }
}
