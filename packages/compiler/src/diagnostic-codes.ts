/** What each diagnostic code means, in alphabetical order. Scripts rely on the codes, so never rename one. */
export const DIAGNOSTIC_CODES = {
  'ambiguous-hide': 'A `slide: hide` may hide something other than what you meant',
  'ambiguous-note': 'A line that starts with “Note:” may be for readers or for the speaker',
  'broken-link': 'A link leads nowhere, so only its text is kept',
  'code-shortened': 'Long lines of code are cut on the slide',
  'custom-slide': 'A hand-written slide, or a file that it uses, has a problem',
  'directive-not-applied': 'A valid directive has no effect where it is',
  'duplicate-id': 'Two headings have the same id',
  'font-not-loaded': 'The font file is missing or unusable',
  'frontmatter-value': 'A front matter value is ignored',
  'html-omitted': 'HTML that slides can’t show is left out',
  'image-not-loaded': 'An image is missing or unusable',
  'include-not-found': 'An included file can’t be read',
  'invalid-article': 'The article can’t be compiled',
  'invalid-directive': 'A `slide:` directive has an unknown name or a wrong value',
  'invalid-exercise': 'An exercise block is invalid',
  'invalid-formula': 'KaTeX can’t render a formula',
  'remote-image': 'An image on another site becomes a link',
  'subsections-hidden': 'A `slide: hide` also hides subsections',
  'template-tag-omitted': 'A site generator’s tag is left out',
  'text-shortened': 'Text is cut on the slide, and complete in the notes',
  'unclosed-code-block': 'A code block has no closing fence',
  'unmatched-config': 'An entry of deck.config.ts matches no slide',
  'unsupported-markup': 'Markup of another format isn’t converted',
} as const

export type DiagnosticCode = keyof typeof DIAGNOSTIC_CODES
