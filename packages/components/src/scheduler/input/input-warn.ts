/**
 * Reports a problem at a path of the input. If the result could differ on a real cluster, `ignored` names the field or
 * kind that isn't simulated, and the slide shows it.
 */
export type InputWarn = (path: string, message: string, ignored?: string) => void
