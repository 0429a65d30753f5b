/** A status message for the presenter. */
export interface DeckMessage {
  /** An empty string clears the message. */
  text: string
  /** True if the slides are out of date because of it. Otherwise it is a warning. */
  isFailure: boolean
}
