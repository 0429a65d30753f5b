/** A scene's input after its files were read. */
export interface ResolvedInput {
  /** What may be published. If there is a `problem`, the scene shows an error. */
  input: unknown
  /** For the author only. Like a warning, it starts with the path of its field. */
  problem?: string
  /** Those that playing `input` doesn't repeat. */
  warnings: readonly string[]
  /** Prefixes a message with the file and the line that it is about, if any. */
  locate: (message: string) => string
}

export interface InputFile {
  /** The field that names it, as in `files[1]`. */
  field: string
  /** As it is written. */
  path: string
  /** Its path as kubectl gets it, with slashes and without a leading `./`. */
  name: string
  text: string
  /** Empty unless it is YAML or JSON. */
  documents: unknown[]
}
