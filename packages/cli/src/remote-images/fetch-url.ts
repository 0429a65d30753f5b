import type { IncomingMessage } from 'node:http'
import { Buffer } from 'node:buffer'
import { get as getHttp } from 'node:http'
import { get as getHttps } from 'node:https'
import process from 'node:process'
import { brotliDecompressSync, unzipSync } from 'node:zlib'
import { useAgent } from 'request-filtering-agent'
import { getErrorCode, UserError } from '#base/errors'
import { isRemoteUrl, normalizeRemoteUrl } from '#compiler/utils'
import { MAX_IMAGE_BYTES } from '../deck/image-lookup.ts'
import { RateLimitError } from './retry-queue.ts'

const TIMEOUT_SECONDS = 30
const MAX_REDIRECTS = 5
const REDIRECT_STATUSES = new Set([301, 302, 303, 307, 308])
const HEADERS = { 'accept-encoding': 'gzip', 'user-agent': 'podium-slides' }
const RE_UNKNOWN_ISSUER = /SELF_SIGNED_CERT|UNABLE_TO_(?:GET_ISSUER|VERIFY_LEAF)/

/** What a request asks for, and the fixes that its errors suggest. */
export interface ResourceType {
  accept: string
  maxBytes: number
  fixIfTooLarge: string
  fixIfForbidden: string
}

export interface FetchedResource {
  bytes: Buffer
  /** The URL after redirects. */
  url: string
  contentType?: string
}

const IMAGE: ResourceType = {
  accept: 'image/*',
  maxBytes: MAX_IMAGE_BYTES,
  fixIfTooLarge: 'Save a smaller version beside the article',
  fixIfForbidden: 'Save the image from your browser, beside the article',
}

function describeSizeLimit({ maxBytes, fixIfTooLarge }: ResourceType): string {
  return `it is larger than ${maxBytes / 1e6} MB. ${fixIfTooLarge}`
}

/**
 * Uses no credentials and no proxy. The agent checks the address that it connects to, so a DNS answer can't change
 * after the check.
 */
function sendRequest(url: string, { accept }: ResourceType, signal: AbortSignal): Promise<IncomingMessage> {
  const agent = useAgent(url, { allowPrivateIPAddress: process.env.PODIUM_ALLOW_PRIVATE_HOSTS === '1' })
  const get = url.startsWith('https:') ? getHttps : getHttp
  return new Promise((resolve, reject) => {
    get(normalizeRemoteUrl(url), { agent, headers: { accept, ...HEADERS }, signal }, resolve).on('error', reject)
  })
}

function suggestFix(status: number, type: ResourceType): string {
  if (status === 401 || status === 403) return type.fixIfForbidden
  return status >= 500 ? 'Try again later' : 'Check the URL'
}

async function followRedirects(
  url: string,
  type: ResourceType,
  signal: AbortSignal,
  remaining = MAX_REDIRECTS,
): Promise<{ response: IncomingMessage; url: string }> {
  const response = await sendRequest(url, type, signal)
  const { statusCode = 0, headers } = response
  if (statusCode === 200) return { response, url }

  response.destroy()
  if (statusCode === 429) throw new RateLimitError(headers['retry-after'])
  if (!REDIRECT_STATUSES.has(statusCode) || !headers.location)
    throw new UserError(`the server answered ${statusCode}. ${suggestFix(statusCode, type)}`)
  if (remaining === 0) throw new UserError(`it redirects more than ${MAX_REDIRECTS} times. Use its final URL`)

  // Node reads headers as Latin-1, but servers send file names in UTF-8.
  const target = new URL(Buffer.from(headers.location, 'latin1').toString(), url).href
  if (!isRemoteUrl(target)) throw new UserError('it redirects to a URL that is not http or https. Check the URL')
  return followRedirects(target, type, signal, remaining - 1)
}

async function readBody(response: IncomingMessage, type: ResourceType): Promise<Buffer> {
  const chunks: Buffer[] = []
  let size = 0
  for await (const chunk of response as AsyncIterable<Buffer>) {
    size += chunk.length
    if (size > type.maxBytes) throw new UserError(describeSizeLimit(type))
    chunks.push(chunk)
  }
  return Buffer.concat(chunks)
}

/** Object stores send a file in the encoding that it was uploaded with, whatever the request accepts. */
function decompress(body: Buffer, { maxBytes }: ResourceType, encoding = ''): Buffer {
  const limit = { maxOutputLength: maxBytes }
  if (encoding === 'br') return brotliDecompressSync(body, limit)
  return ['gzip', 'x-gzip', 'deflate'].includes(encoding) ? unzipSync(body, limit) : body
}

function explainFailure(error: unknown, type: ResourceType): string {
  if (error instanceof UserError) return error.message

  const code = getErrorCode(error)
  if (code === 'ERR_BUFFER_TOO_LARGE') return describeSizeLimit(type)
  if (RE_UNKNOWN_ISSUER.test(code))
    return "its certificate has an unknown issuer. If you trust it, set NODE_EXTRA_CA_CERTS to the issuer's PEM file"
  // The agent's errors have no code.
  if (String(error).includes('private IP address'))
    return 'its host has a private address. If you trust it, set PODIUM_ALLOW_PRIVATE_HOSTS=1'
  return `the request failed (${code || String(error)}). Check the URL and your connection`
}

/**
 * Requests a URL without credentials. The time limit covers all redirects and the body.
 * @throws UserError with the reason for any failure
 */
export async function fetchUrl(source: string, type: ResourceType = IMAGE): Promise<FetchedResource> {
  const signal = AbortSignal.timeout(TIMEOUT_SECONDS * 1000)

  try {
    const { response, url } = await followRedirects(new URL(source).href, type, signal)
    const body = await readBody(response, type)
    signal.throwIfAborted()

    const bytes = decompress(body, type, response.headers['content-encoding']?.toLowerCase())
    return { bytes, url, contentType: response.headers['content-type'] }
  } catch (error) {
    if (error instanceof RateLimitError) throw error
    const reason = signal.aborted
      ? `it took more than ${TIMEOUT_SECONDS} seconds. Try again`
      : explainFailure(error, type)
    throw new UserError(reason, { cause: error })
  }
}
