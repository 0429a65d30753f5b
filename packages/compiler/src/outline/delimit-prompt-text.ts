const RE_TAG_NAME = /<\/?(\w+)/g

/** Puts text between tags that it lacks, such as `<article2>`, so that it can't end its section and needs no escapes. */
export function delimitPromptText(name: string, text: string): string {
  const usedTags = new Set(Array.from(text.matchAll(RE_TAG_NAME), ([, tag]) => tag!.toLowerCase()))

  let tag = name
  for (let number = 2; usedTags.has(tag); number++) tag = `${name}${number}`

  return `<${tag}>\n${text}\n</${tag}>`
}
