declare module '@citation-js/core' {
  export const plugins: {
    input: {
      /** Runs one step of parsing. */
      data: (input: string, type: '@biblatex/text') => { properties: Record<string, string | number> }[]
      chain: (input: object[], options: { forceType: string; generateGraph: boolean }) => object[]
    }
  }
}

declare module '@citation-js/plugin-bibtex'
