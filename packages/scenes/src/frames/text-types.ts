/** Literal text (names, numbers, component output) or a translatable message. */
export type Text = string | Phrase

/** A message from the locale files. In a frame, its key is `scenes.<scene>.<key>`. */
export interface Phrase {
  key: string
  params?: Readonly<Record<string, Text | number | readonly Text[]>>
  /** A generated caption has these instead of a message. It keeps those that fit on two lines, lowest numbers first. */
  sentences?: readonly { versions: readonly Phrase[]; priority: number }[]
  /** The message by language, if a script has it instead of the locale files. */
  messages?: Readonly<Record<string, string>>
}
