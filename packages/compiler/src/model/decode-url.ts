/** Percent-decodes a URL or a part of one. Malformed input is returned unchanged, because a file name can contain `%`. */
export function decodeUrl(url: string): string {
  try {
    return decodeURIComponent(url)
  } catch {
    return url
  }
}

/** Decodes the path of a file, with slashes where an author on Windows wrote backslashes. */
export function decodePath(url: string): string {
  return decodeUrl(url).replaceAll('\\', '/')
}
