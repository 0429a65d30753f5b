/** A Deployment's name, the hash of its template and a random suffix. */
const RE_GENERATED = /^(.+)-(?=[a-z]*\d|[bcdf]+-)[a-z\d]{8,10}-([a-z\d]{5})$/

/** Cuts the hash out of a generated pod name. */
export function dropHash(name: string): string {
  return name.replace(RE_GENERATED, '$1…$2')
}
