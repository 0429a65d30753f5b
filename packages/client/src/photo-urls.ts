/** A compiled drawing names its photos relative to the deck. Its labels can't match, because `<` is escaped there. */
const RE_PHOTO = /(<image [^<>]*?)href="(\.\/images\/[\w-]+\.\w+)"/g

export function listPhotoUrls(svg: string): string[] {
  return [...new Set(Array.from(svg.matchAll(RE_PHOTO), match => match[2]!))]
}

export function replacePhotoUrls(svg: string, resolveUrl: (url: string) => string): string {
  return svg.replace(
    RE_PHOTO,
    (_, start: string, url: string) => `${start}href="${resolveUrl(url).replaceAll('"', '%22')}"`,
  )
}
