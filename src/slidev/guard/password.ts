import type { IncomingMessage, ServerResponse } from 'node:http'
import { Buffer } from 'node:buffer'
import { createHash, randomInt, timingSafeEqual } from 'node:crypto'

/** Letters and digits that nobody mistakes for one another. */
const ALPHABET = 'abcdefghjkmnpqrstuvwxyz23456789'
/** Wrong passwords that an address may send in a minute. */
const GUESSES = 10
const MINUTE_MS = 60_000

const QUESTION = `<!DOCTYPE html>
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

/** A password of eight characters, to be typed on a phone if need be. */
export function inventPassword(): string {
  return Array.from({ length: 8 }, () => ALPHABET[randomInt(ALPHABET.length)]).join('')
}

function digest(text: string): string {
  return createHash('sha256').update(`podium ${text}`).digest('hex')
}

function isSame(one: string, other: string): boolean {
  return timingSafeEqual(Buffer.from(digest(one)), Buffer.from(digest(other)))
}

/**
 * What a request's address says the password is:
 * as a form writes it, and as Slidev prints it, unescaped and with a slash at its end.
 */
function passwordsIn(url: string): string[] {
  const query = url.slice(url.indexOf('?'))
  const plain = /[?&]password=([^&]*)/.exec(query)?.[1]
  return plain === undefined
    ? []
    : [plain, new URLSearchParams(query).get('password')!].flatMap(text => [text, text.replace(/\/$/, '')])
}

/** Asks for a password before anything else is answered. */
export interface Lock {
  /**
   * Whether a request comes from someone who knows the password;
   * a browser that has said it once remembers, for as long as it is open.
   */
  opens: (request: IncomingMessage, response?: ServerResponse) => boolean
  /** Answers with the question for the password, and with nothing else. */
  ask: (response: ServerResponse) => void
}

/** @param password the one that opens it */
export function createLock(password: string): Lock {
  // The same after a restart, so that nobody is asked anew in the middle of a talk.
  const key = digest(password)
  const wrong = new Map<string, { count: number, since: number }>()

  function guess({ url, socket }: IncomingMessage): boolean {
    const said = passwordsIn(url ?? '')
    if (said.length === 0)
      return false
    const address = socket.remoteAddress ?? ''
    const last = wrong.get(address)
    const { count, since } = last && Date.now() - last.since < MINUTE_MS ? last : { count: 0, since: Date.now() }
    if (count >= GUESSES)
      return false
    const isRight = said.some(text => isSame(text, password))
    if (!isRight)
      wrong.set(address, { count: count + 1, since })
    return isRight
  }

  return {
    opens(request, response) {
      // Browsers send cookies to every port of a host: each talk has its own.
      const name = `podium-${request.socket.localPort}`
      const kept = request.headers.cookie
        ?.split(/;\s*/)
        .find(cookie => cookie.startsWith(`${name}=`))
        ?.slice(name.length + 1)
      if (kept !== undefined && isSame(kept, key))
        return true
      const isOpen = guess(request)
      if (isOpen)
        response?.setHeader('Set-Cookie', `${name}=${key}; Path=/; HttpOnly; SameSite=Strict`)
      return isOpen
    },
    ask(response) {
      response.writeHead(401, { 'Content-Type': 'text/html; charset=utf-8', 'Cache-Control': 'no-store' }).end(QUESTION)
    },
  }
}
