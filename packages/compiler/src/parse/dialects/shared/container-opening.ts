/** Formats a Docusaurus-style opening line, to which all admonitions are normalized. `:::` closes it. */
export function formatContainerOpening(indent: string, title = ''): string {
  return `${indent}:::note[${title.replace(/[[\]]+/g, ' ').trim()}]`.replace('[]', '')
}
