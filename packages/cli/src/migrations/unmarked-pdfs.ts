/** Recognizes the PDFs that Podium exported before it gave them a checksum, so that an export can replace them. */
import { basename } from 'node:path'

const RE_DEFAULT_NAME = /-(?:handout|notes)\.pdf$|^(?:handout|notes)\.[\w-]+\.pdf$/
const RE_BROWSER = /^Chromium$|HeadlessChrome/

/** Handouts and notes name only the browser as their creator, so they also need their default file name. */
export function isUnmarkedExport(path: string, creator: string): boolean {
  return RE_DEFAULT_NAME.test(basename(path)) && RE_BROWSER.test(creator)
}

/** A program that edits a PDF names itself instead. */
export function isChromiumProducer(producer = ''): boolean {
  return producer.startsWith('Skia/PDF')
}
