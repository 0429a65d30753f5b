/** What a shell script says, as data. */

/** A piece of a word. What stood in quotes isn't split into words, nor taken as a pattern. */
export type Part = { quoted?: boolean } & (
  | { text: string }
  /** `$NAME`, `${NAME:-word}`, `${#NAME}`. */
  | { name: string, operator?: string, word?: Word }
  /** `$(command)`. */
  | { command: Node }
  /** `$((sum))`. */
  | { sum: Word }
)
export type Word = readonly Part[]

export interface Redirection { from: number, how: '>' | '>>' | '<' | '>&' | '<<', to: Word }

export type Node
  = | {
    do: 'run'
    variables: readonly (readonly [name: string, value: Word])[]
    words: readonly Word[]
    redirections: readonly Redirection[]
  }
  | { do: 'pipe', parts: readonly Node[] }
  | { do: 'not', body: Node }
  | { do: 'and' | 'or', left: Node, right: Node }
  | { do: 'list', items: readonly Node[] }
  | { do: 'aside', body: Node }
  | { do: 'if', branches: readonly (readonly [condition: Node, body: Node])[], otherwise?: Node }
  | { do: 'loop', until: boolean, condition: Node, body: Node }
  | { do: 'for', name: string, words: readonly Word[], body: Node }
  | { do: 'case', word: Word, branches: readonly (readonly [patterns: readonly Word[], body: Node])[] }
  | { do: 'subshell', body: Node }
  | { do: 'function', name: string, body: Node }
  | { do: 'redirected', body: Node, redirections: readonly Redirection[] }

export class ShellSyntaxError extends Error {}
