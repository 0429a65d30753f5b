/**
 * The article that `podium present` serves with the desk:
 * each save goes into its file, and a change of the file shows here.
 */
import type { Unwritten } from './served-article.ts'
import type { Given } from './worker/shown.ts'
import { article, isChanged, take } from './article.ts'
import { servedArticle } from './served-article.ts'
import { say } from './words.ts'

const POLL_MS = 1000
/** Whether there is such an article. */
export const isServed: boolean = document.documentElement.hasAttribute(servedArticle.attribute)
/** Which text the desk has read or written last. */
let version: string | null = null

async function bytesOf(name: string): Promise<Uint8Array> {
  const response = await fetch(name)
  return response.ok ? new Uint8Array(await response.arrayBuffer()) : new Uint8Array()
}

async function write(text: string): Promise<void> {
  const response = await fetch(servedArticle.text, {
    method: 'PUT',
    headers: { 'if-match': version ?? '' },
    body: text,
  }).catch(() => {
    throw new Error(say('not-saved'))
  })
  if (response.status === 409)
    throw new Error(say(`unwritten-${await response.text() as Unwritten}`, { name: article.name }))
  if (!response.ok)
    throw new Error(say(response.status === 412 ? 'newer' : 'not-saved'))
  version = response.headers.get('etag')
}

/** Reads the article if it is another one than the desk has; a text that isn't saved yet stays. */
async function read(): Promise<void> {
  const response = await fetch(servedArticle.text)
  const now = response.headers.get('etag')
  if (!response.ok || now === version)
    return
  if (isChanged.value) {
    article.problem = { message: say('newer') }
    return
  }
  const text = new Uint8Array(await response.arrayBuffer())
  const { article: name, names } = (await (await fetch(servedArticle.files)).json()) as {
    article: string
    names: string[]
  }
  const files = await Promise.all(
    names.map(async (path, i): Promise<Given> => ({ path, bytes: await bytesOf(`${servedArticle.files}/${i}`) })),
  )
  version = now
  await take([...files, { path: name, bytes: text }], { name, write })
}

/** Opens the article, and follows its file as long as the page is open. */
export async function openServed(): Promise<void> {
  // Whoever ends the command leaves the page as it is.
  await read().catch(() => {})
  setTimeout(openServed, POLL_MS)
}
