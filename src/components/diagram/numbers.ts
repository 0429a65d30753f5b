/**
 * A drawing's content with the names of its programs, or with numbers in their place:
 * what isn't seen isn't there either.
 */
export function contentWith(what: 'names' | 'numbers', content: string): string {
  return what === 'names'
    ? content.replace(/<g class="asked".*?<\/g><\/g>/gs, '')
    : content.replace(/<g class="named">.*?(?=<g class="asked")/gs, '').replace(/<g class="group-name.*?<\/g>/gs, '')
}
