import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { readdir, readFile, writeFile } from 'node:fs/promises'
import { join, relative, sep } from 'node:path'
import { isVideoFile } from '../../site-client/offline-copies.ts'
import { LOGO_STYLES, SEARCH_INDEX, SITE_SCRIPT } from './site-paths.ts'

/**
 * Makes a folder of the site available offline. Files with a content hash in their name are cache-first; all others are
 * network-first, so that an update arrives. It caches the folder's page on install, then each file that is requested or
 * that the page reports as loaded, and all of `files` when the page sends "keep". It ignores other URLs.
 *
 * Many hosts answer `en.html` with a redirect to `en`: both are one page here. A browser takes no redirected answer for
 * a page from a worker (https://fetch.spec.whatwg.org/#http-fetch), so a plain copy is kept. What comes from any other
 * place, such as a login, isn't the file.
 *
 * If its page is gone from the server, it deletes its cache and that of the lesson's other view, and unregisters.
 */
const WORKER = `
const prefix = 'podium ' + registration.scope + ' '
const name = prefix + version
const urlOf = file => new URL(file, registration.scope).href
const keyOf = url => url.replace(/[?#].*/, '').replace(/\\.html$/, '').replace(/\\/index$/, '/')
const hashedName = /^(?:(?:(?:\\.\\.\\/)?play\\/)?assets\\/.*-[\\w-]{8}|(?:images|scenes)\\/.*-[\\da-f]{8})\\.[\\w.]+$/
const known = new Map([...files, ...asked].map(file => [keyOf(urlOf(file)), file]))
const isHashed = key => hashedName.test(known.get(key))

addEventListener('install', (event) => {
  skipWaiting()
  event.waitUntil(keepPage().then(deleteOldSearchIndexes))
})
addEventListener('activate', event => event.waitUntil(takeOver()))
addEventListener('message', (event) => {
  const { data, ports } = event
  event.waitUntil(keep(data === 'keep' ? files : data).then(() => ports[0]?.postMessage('kept')))
})
addEventListener('fetch', (event) => {
  const { method, url } = event.request
  if (method === 'GET' && known.has(keyOf(url)))
    event.respondWith(answer(event, keyOf(url)))
})

async function keepPage() {
  if (!await put(await caches.open(name), registration.scope, await load(registration.scope)))
    throw new Error('The page can\\'t be kept')
}

async function listOldCaches() {
  return (await caches.keys()).filter(other => other.startsWith(prefix) && other !== name)
}

// They may quote a withdrawn lesson, and activation can take minutes.
async function deleteOldSearchIndexes() {
  for (const other of await listOldCaches()) {
    for (const file of files.filter(file => file.replaceAll('../', '') === '${SEARCH_INDEX}'))
      await (await caches.open(other)).delete(urlOf(file))
  }
}

async function takeOver() {
  await Promise.all((await listOldCaches()).map(other => caches.delete(other)))
  await clients.claim()
}

function load(url) {
  return fetch(url, isHashed(keyOf(url)) ? {} : { cache: 'no-cache' })
}

async function put(cache, key, response) {
  const isFile = response.ok && keyOf(response.url) === key
  if (isFile)
    await cache.put(key, response.redirected ? new Response(response.body, response) : response)
  return isFile
}

async function keep(names) {
  const cache = await caches.open(name)
  for (const url of names.map(urlOf)) {
    const key = keyOf(url)
    // The version doesn't cover the files that other folders share, so they are revalidated.
    const mayChange = !key.startsWith(registration.scope) && !isHashed(key)
    if (known.has(key) && (mayChange || !await cache.match(key)))
      await load(url).then(response => put(cache, key, response)).catch(() => {})
  }
}

async function answer(event, key) {
  const cache = await caches.open(name)
  const kept = await cache.match(key)
  if (kept && isHashed(key))
    return toRange(event.request, kept)
  // Bypasses a stale HTTP cache. Options would turn a navigation into an ordinary request.
  const options = isHashed(key) || event.request.mode === 'navigate' ? undefined : { cache: 'no-cache' }
  const response = await fetch(event.request, options).catch((error) => {
    if (kept)
      return kept
    throw error
  })
  if (response === kept)
    return toRange(event.request, kept)
  if (key === registration.scope && [404, 410].includes(response.status))
    event.waitUntil(withdraw())
  // A player stops reading when it has enough, and a clone would download the rest.
  else if (!event.request.headers.has('range'))
    // A full disk, say, is no reason to show nothing.
    event.waitUntil(put(cache, key, response.clone()).catch(() => {}))
  return response
}

async function withdraw() {
  const lesson = 'podium ' + registration.scope.replace(/\\/read\\/$/, '/')
  const names = (await caches.keys()).filter(other => other.startsWith(lesson + ' ') || other.startsWith(lesson + 'read/ '))
  await Promise.all([registration.unregister(), ...names.map(other => caches.delete(other))])
}

// Safari plays no media if its range request gets the whole file.
async function toRange(request, response) {
  const [, from, to] = /^bytes=(\\d*)-(\\d*)$/.exec(request.headers.get('range')) ?? []
  if (!from && !to)
    return response
  const file = await response.blob()
  const start = from ? Number(from) : Math.max(0, file.size - to)
  const end = from && to ? Math.min(Number(to) + 1, file.size) : file.size
  if (start >= end)
    return new Response(null, { status: 416, headers: { 'content-range': 'bytes */' + file.size } })
  const range = 'bytes ' + start + '-' + (end - 1) + '/' + file.size
  const headers = { 'content-type': file.type, 'content-length': end - start, 'content-range': range, 'accept-ranges': 'bytes' }
  return new Response(file.slice(start, end), { status: 206, headers })
}
`

/**
 * Generates the service worker. A new version deletes the previous version's cache.
 * @param files paths to precache
 * @param onDemand paths to cache once they are requested
 * @param content a hash that changes whenever a file does
 */
export function generateServiceWorker(files: string[], onDemand: string[], content: string): string {
  const script = `const files = ${JSON.stringify(files)}\nconst asked = ${JSON.stringify(onDemand)}\n${WORKER}`
  // The script is part of the version, because an older script may have cached something incorrectly.
  const version = createHash('sha256').update(content).update(script).digest('hex').slice(0, 12)
  return `const version = ${JSON.stringify(version)}\n${script}`
}

/** Link preview images, PDFs, no-JavaScript fallbacks, the downloadable editor and the worker itself. */
const RE_NEVER_CACHED =
  /(?:^|\/)(?:cover\.png|desk\.html|share(?:\.\w+)?\.png|(?:slides|handout(?:-letter)?)\.pdf|sw\.js|scenes\/.*\.svg)$/
/**
 * Cluster states total several megabytes, and a reader uses only one or two. The initial states for links are needed
 * only to open a link.
 */
const RE_ON_DEMAND = /(?:^|\/)assets\/(?:checkpoint|worker|link-baselines)-[\w-]+\.js$/

/**
 * Writes `sw.js` into a folder of a built site.
 * @param folder the worker's scope
 * @param options what it caches
 * @param options.ignore subfolders that have their own worker, such as `read/`
 * @param options.asked files to cache only once they are requested
 * @param options.precache files to precache even though they match `asked`
 * @param options.shared files of another page, relative to the folder, to cache once they are requested
 * @param options.root the site's root, relative to the folder. The header's files there are cached too
 */
export async function writeServiceWorker(
  folder: string,
  { ignore = [] as string[], asked = RE_ON_DEMAND, precache = [] as string[], shared = [] as string[], root = '' } = {},
): Promise<void> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true })
  const names = entries
    .filter(entry => entry.isFile())
    .map(entry => relative(folder, join(entry.parentPath, entry.name)).replaceAll(sep, '/'))
    .filter(name => !RE_NEVER_CACHED.test(name) && !ignore.some(subfolder => name.startsWith(subfolder)))
    .sort()
  const hash = createHash('sha256').update(names.join('\n'))
  for (const name of names) hash.update(await readFile(join(folder, name)))
  const isOnDemand = (name: string) => (asked.test(name) || isVideoFile(name)) && !precache.includes(name)
  // The playground's worker is written before the logo, so it caches that on demand.
  const logo = existsSync(join(folder, root, LOGO_STYLES)) ? [LOGO_STYLES] : []
  // index.html is cached under the folder's URL.
  const files = [
    './',
    ...names.filter(name => name !== 'index.html' && !isOnDemand(name)),
    ...(root ? [SITE_SCRIPT, SEARCH_INDEX, ...logo].map(name => root + name) : []),
  ]
  const onDemand = [...names.filter(isOnDemand), ...shared, ...(root ? [root + LOGO_STYLES] : [])]
  await writeFile(join(folder, 'sw.js'), generateServiceWorker(files, onDemand, hash.digest('hex')))
}
