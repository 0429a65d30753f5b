import type { Dialect } from './dialect.ts'

/** Markdown extensions of Hashnode, Zenn, HackMD and WordPress. */
export const blogPlatforms: Dialect = {
  inline: [
    // Embedded pages and videos.
    { pattern: /^%\[(https?:[^\]\s]+)\](?=[ \t]*$)/gm, replace: ({ match }) => `<${match[1]}>` },
    {
      pattern: /^@\[(\w+)\]\(([^()\s]+)\)(?=[ \t]*$)/gm,
      replace: ({ match }) =>
        /^https?:/.test(match[2]!)
          ? `<${match[2]}>`
          : match[1] === 'youtube'
            ? `<https://youtu.be/${match[2]}>`
            : undefined,
    },
    // Image sizes and ruby annotations.
    { pattern: /!\[([^[\]\n]*)\]\(([^()\s]+)[ \t]+=\d*x\d*\)/g, replace: ({ match }) => `![${match[1]}](${match[2]})` },
    {
      pattern: /\{(\p{Script=Han}+)\|([\p{Script=Hiragana}\p{Script=Katakana}|]+)\}/gu,
      replace: ({ match }) => `${match[1]}（${match[2]!.replaceAll('|', '')}）`,
    },
    // WordPress caption shortcodes.
    { pattern: /\[caption\b[^\]\n]*\]|\[\/caption\]/g, replace: () => '' },
  ],
}
