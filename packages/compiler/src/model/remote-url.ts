const RE_REMOTE = /^(?:https?:)?\/\//i
const RE_CREDENTIALS = /^(https?:\/\/)[^/?#]*@/i

export function isRemoteUrl(url: string): boolean {
  return RE_REMOTE.test(url)
}

/** Adds a missing protocol, and removes `user:password@`. */
export function normalizeRemoteUrl(url: string): string {
  return (url.startsWith('//') ? `https:${url}` : url).replace(RE_CREDENTIALS, '$1')
}
