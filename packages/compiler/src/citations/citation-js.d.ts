declare module '@citation-js/core' {
  export const plugins: {
    input: { chain: (input: string, options: { forceType: string; generateGraph: boolean }) => object[] }
  }
}

declare module '@citation-js/plugin-bibtex'
