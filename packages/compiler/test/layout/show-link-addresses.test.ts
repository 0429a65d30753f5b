import { expect, it } from 'vitest'
import { getSectionText } from '../helpers/compile-section.ts'

it.each([
  ['[Offers](https://example.com/offers)', 'Offers example.com/offers'],
  ['- **[Offers](https://ann:secret@example.com/)**.', 'Offers. example.com'],
  ['<https://example.com/offers>', 'https://example.com/offers'],
  ['Read the [offers](https://example.com/offers).', 'Read the offers.'],
  ['[Write](mailto:ann@example.com)', 'Write'],
])('shows the address of a web link that is alone on its slide: %s', (markdown, text) => {
  expect(getSectionText(markdown)).toBe(text)
})
