import type { Dialect } from './dialect.ts'

/** Proposed changes: what was added stays, what was taken out goes. */
export const criticMarkup: Dialect = {
  marks: [
    {
      find: /\{(\+\+|--|~~|==|>>)((?:(?!\1)[^{}\n]){1,600}?)(?:\+\+|--|~~|==|<<)\}/g,
      by: ({ match }) =>
        match[1] === '--' || match[1] === '>>'
          ? ''
          : match[1] === '=='
            ? strong(match[2]!)
            : match[2]!.split('~>').at(-1),
    },
  ],
}

function strong(words: string): string {
  return `<strong>${words}</strong>`
}
