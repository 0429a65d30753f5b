export const RE_MARKDOWN: RegExp = /\.(?:md|mdx|markdown|mkd|qmd|rmd)$/i
