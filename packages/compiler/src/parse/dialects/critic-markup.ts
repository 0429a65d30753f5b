import type { Dialect } from './dialect.ts'

/** CriticMarkup additions and highlights. Comments and deleted text are removed earlier, in `privacy/`. */
export const criticMarkup: Dialect = {
  name: 'criticmarkup',
  selectors: { markup: [/\{(\+\+|==)[^{}]{1,5000}?\1\}/] },
  inline: [
    { pattern: /\{\+\+([^{}]{1,5000}?)\+\+\}/g, replace: ({ match }) => match[1] },
    { pattern: /\{==([^{}]{1,5000}?)==\}/g, replace: ({ match }) => `<strong>${match[1]}</strong>` },
  ],
}
