export interface CslName {
  'family'?: string
  'given'?: string
  'literal'?: string
  'non-dropping-particle'?: string
  'dropping-particle'?: string
}

/** The fields of CSL-JSON that references show. Titles may contain HTML tags. */
export interface CslItem {
  'id': string
  'author'?: CslName[]
  'editor'?: CslName[]
  'issued'?: { 'date-parts'?: number[][]; 'literal'?: string }
  'title'?: string
  'container-title'?: string
  'publisher'?: string
  'volume'?: string | number
  'issue'?: string | number
  'page'?: string
  'DOI'?: string
  'URL'?: string
}

export interface Bibliography {
  keys: string[]
  /** Returns undefined for an unknown key, and the problem for an entry that can't be parsed. */
  find: (key: string) => CslItem | { problem: string } | undefined
}

export interface Citations {
  /** Reads the files on first use. Undefined if none can be read. */
  getBibliography: () => Bibliography | undefined
  /** What the placeholders refer to. */
  uses: { key: string; part: 'author' | 'year' }[]
  /** The article marks where the references go. */
  hasListPlaceholder: boolean
}
