/**
 * Something readable:
 * literal text (names, numbers, what the components say), or a message of `talk/locales/` with its parameters.
 */
export type Text = string | Phrase

/** A message of `talk/locales/*.yaml`, under `scenes.<scene>.<key>` once it stands in a frame. */
export interface Phrase {
  key: string
  params?: Readonly<Record<string, Text | number>>
}
