import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { readdir, readFile, writeFile } from 'node:fs/promises'
import { join, relative, sep } from 'node:path'
import { COMPLETE_MARKER, isVideoFile } from '#client/prerender'
import { LOGO_STYLES, SEARCH_INDEX, SITE_SCRIPT } from './site-paths.ts'

/**
 * Makes a folder of the site available offline. Files with a content hash in their name are cache-first; all others are
 * network-first, so that an update arrives. It caches the folder's page on install, then each file that is requested or
 * that the page reports as loaded, and all of `files` when the page sends "keep". It caches no other URL, but
 * answers any page that it can't load with the site's offline page.
 *
 * An update installs only once it has all of `files`. Until then, the previous worker serves its own cache, and the
 * next attempt resumes the download.
 *
 * Many hosts answer `en.html` with a redirect to `en`: both are one page here, as are `lesson/` and `lesson`. A
 * browser takes no redirected answer for a page from a worker (https://fetch.spec.whatwg.org/#http-fetch), so a plain
 * copy is kept. What comes from any other place, such as a login, isn't the file.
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
// The version doesn't cover the files that other folders share.
const mayChange = key => !key.startsWith(registration.scope) && !isHashed(key)
const findSiteFile = path => files.filter(file => file.replaceAll('../', '') === path).map(urlOf)[0]
const siteScript = findSiteFile('${SITE_SCRIPT}')
const searchIndex = findSiteFile('${SEARCH_INDEX}')
const marker = urlOf('${COMPLETE_MARKER}')

const FALLBACK_TIMEOUT_MS = 3000
const BACKGROUND_TIMEOUT_MS = 30000

// Only a navigation tries the server again, so that a page waits once, not once per file.
let isServerDown = false
// A SiteSettings object. The build sets it on the last line, once all lessons are known.
let site

addEventListener('install', (event) => {
  skipWaiting()
  event.waitUntil(install())
})
addEventListener('activate', event => event.waitUntil(takeOver()))
addEventListener('message', (event) => {
  const { data, ports } = event
  const download = caches.open(name).then(cache => data === 'keep' ? precache(cache) : cacheFiles(cache, data))
  event.waitUntil(download.finally(() => ports[0]?.postMessage('kept')))
})
addEventListener('fetch', (event) => {
  const { method, mode, url, cache } = event.request
  const key = keyOf(url)
  const isVersionCheck = key === siteScript && cache === 'no-store'
  if (method !== 'GET' || isVersionCheck)
    return

  if (mode === 'navigate' && site)
    event.respondWith(openPage(event, key))
  else if (known.has(key))
    event.respondWith(answer(event, key))
})

// Whatever the server answers passes through, such as a login prompt or a 404.
async function openPage(event, key) {
  try {
    return known.has(key) ? await answer(event, key) : addFileName(key, await fetch(event.request))
  }
  catch {
    return createOfflinePage(key)
  }
}

// A browser's PDF viewer saves the file under this name.
function addFileName(key, response) {
  const [, fileName] = Object.entries(site.pdfNames).find(([file]) => urlOf(file) === key) ?? []
  const isLoginPage = response.headers.get('content-type')?.startsWith('text/html')
  if (!fileName || response.status !== 200 || isLoginPage)
    return response

  const named = new Response(response.body, response)
  const encoded = encodeURIComponent(fileName).replace(/['()]/g, sign => '%' + sign.charCodeAt(0).toString(16))
  named.headers.set('content-disposition', "inline; filename*=UTF-8''" + encoded)
  return named
}

async function createOfflinePage(key) {
  const { offlinePages } = site
  const page = offlinePages.find(({ paths }) => paths.some(path => key.startsWith(urlOf(path))))
    ?? offlinePages.find(({ language }) => language.split('-')[0] === navigator.language.split('-')[0])
    ?? offlinePages[0]

  const home = urlOf(site.home)
  const isHomeSaved = await caches.match(keyOf(home))
  const html = isHomeSaved ? page.html.replace('<a hidden>', () => '<a href="' + home + '">') : page.html
  return new Response(html, { status: 503, headers: { 'content-type': 'text/html; charset=utf-8' } })
}

async function install() {
  const cache = await caches.open(name)
  const oldCaches = await Promise.all((await listOldCaches()).map(other => caches.open(other)))
  const needsAllFiles = (await Promise.all(oldCaches.map(isFullCopy))).includes(true)

  await Promise.all(oldCaches.map(replaceSearchIndex))
  for (const oldCache of oldCaches)
    await copyOnDemandFiles(oldCache, cache)
  await (needsAllFiles ? precache(cache) : cacheFiles(cache, ['./']))

  // By name, because a worker that activated meanwhile has deleted this cache.
  if (!await caches.match(needsAllFiles ? marker : registration.scope, { cacheName: name }))
    throw new Error('The offline copy is incomplete')
}

async function listOldCaches() {
  return (await caches.keys()).filter(other => other.startsWith(prefix) && other !== name)
}

// With data saver, a copy may hold only what was shown. Releases without the marker cached the search index last.
async function isFullCopy(cache) {
  return !navigator.connection?.saveData || (await cache.keys()).some(({ url }) => url === marker || url === searchIndex)
}

// It may quote a withdrawn lesson, and the update can fail, or wait minutes for activation.
async function replaceSearchIndex(cache) {
  if (searchIndex && await cache.delete(searchIndex))
    await cacheFiles(cache, [searchIndex])
}

async function copyOnDemandFiles(source, target) {
  for (const url of asked.map(urlOf).filter(isHashed)) {
    const response = await source.match(url)
    if (response)
      await target.put(url, response)
  }
}

async function takeOver() {
  await Promise.all((await listOldCaches()).map(other => caches.delete(other)))
  await clients.claim()
}

function withTimeout(promise, delay) {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new DOMException('The server has stalled', 'TimeoutError')), delay)
    promise.then(resolve, reject).finally(() => clearTimeout(timer))
  })
}

async function put(cache, key, response) {
  // Some hosts answer a missing file with their home page, and a cached asset is never requested again.
  const isFallbackPage = /\\.(?:js|css|json)$/.test(key) && response.headers.get('content-type')?.startsWith('text/html')
  const isFile = response.ok && [key, key.replace(/\\/$/, '')].includes(keyOf(response.url)) && !isFallbackPage
  if (isFile)
    await cache.put(key, response.redirected ? new Response(response.body, response) : response)
  return isFile
}

async function precache(cache) {
  if (!await cacheFiles(cache, files))
    return
  const script = siteScript && await cache.match(siteScript)
  await cache.put(marker, script ?? new Response())
}

// Returns whether nothing is left to retry.
async function cacheFiles(cache, names) {
  const controller = new AbortController()
  let isComplete = true
  for (const url of names.map(urlOf).filter(url => known.has(keyOf(url)))) {
    try {
      await cacheFile(cache, url, controller.signal)
    }
    catch (error) {
      isComplete = false
      if (error.name === 'TimeoutError')
        break
    }
  }
  // Frees a stalled connection.
  if (!isComplete)
    controller.abort()
  return isComplete
}

async function cacheFile(cache, url, signal) {
  const key = keyOf(url)
  if (!mayChange(key) && await cache.match(key))
    return

  const request = fetch(url, { signal, cache: isHashed(key) ? 'default' : 'no-cache' })
  const response = await withTimeout(request, BACKGROUND_TIMEOUT_MS)
  if (await put(cache, key, response))
    return

  // A file that the host never serves, such as _redirects, must not block every update.
  const isNeverServed = [403, 404].includes(response.status) && !isHashed(key) && !await caches.match(key)
  if (!isNeverServed)
    throw new Error('Failed to download ' + url)
}

async function answer(event, key) {
  const { request } = event
  const isNavigation = request.mode === 'navigate'
  const cache = await caches.open(name)
  const cached = await cache.match(key)
  if (cached && (isHashed(key) || (isServerDown && !isNavigation)))
    return toRange(request, cached)

  // Bypasses a stale HTTP cache. Options would turn a navigation into an ordinary request.
  const network = fetch(request, isHashed(key) || isNavigation ? undefined : { cache: 'no-cache' })
    .then(response => followSlashRedirect(key, response))
  // A player stops reading when it has enough, and a clone would download the rest.
  const canClone = !request.headers.has('range')
  const update = network.then((response) => {
    if (key === registration.scope && [404, 410].includes(response.status))
      return withdraw()
    // A newer page would need assets that this cache doesn't have.
    if (canClone && (!cached || mayChange(key)))
      return put(cache, key, response.clone())
  })
  // A full disk, say, is no reason to show nothing.
  event.waitUntil(withTimeout(update, BACKGROUND_TIMEOUT_MS).catch(() => {}))
  if (!cached)
    return network

  const response = await withTimeout(canClone ? network.then(waitForBody) : network, FALLBACK_TIMEOUT_MS).catch(() => {})
  isServerDown = !response || response.status === 429 || response.status >= 500
  return isServerDown ? toRange(request, cached) : response
}

// A connection can also stall or drop after the headers.
async function waitForBody(response) {
  await response.clone().arrayBuffer()
  return response
}

// A host that strips the slash redirects the page out of this worker's scope, and a browser repeats that offline.
async function followSlashRedirect(key, response) {
  if (key !== registration.scope || response.type !== 'opaqueredirect')
    return response
  const target = await fetch(key, { mode: 'no-cors', cache: 'no-cache' })
  return target.url + '/' === key ? new Response(target.body, target) : response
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
 * Generates the service worker. Each version has its own cache.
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

/** Link preview images, PDFs, downloads, no-JavaScript fallbacks, 404.html, the downloadable editor and the worker. */
const RE_NEVER_CACHED =
  /(?:^|\/)(?:404\.html|cover\.png|desk\.html|share(?:\.\w+)?\.png|(?:slides|speaker-notes|handout(?:-letter)?)\.pdf|sw\.js|downloads\/[^/]+-[\da-f]{8}\.\w+|scenes\/.*\.svg)$/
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
