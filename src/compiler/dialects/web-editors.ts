import type { Dialect } from './dialect.ts'

/** What the editors of sites add to Markdown: Hashnode, Zenn, HackMD and WordPress. */
export const webEditors: Dialect = {
  marks: [
    // A page or a film that is shown where its address stands.
    { find: /^%\[(https?:[^\]\s]+)\](?=[ \t]*$)/gm, by: ({ match }) => `<${match[1]}>` },
    { find: /^@\[(\w+)\]\(([^()\s]+)\)(?=[ \t]*$)/gm, by: ({ match }) => /^https?:/.test(match[2]!) ? `<${match[2]}>` : match[1] === 'youtube' ? `<https://youtu.be/${match[2]}>` : undefined },
    // How wide a picture is, and how a word is read.
    { find: /!\[([^[\]\n]*)\]\(([^()\s]+)[ \t]+=\d*x\d*\)/g, by: ({ match }) => `![${match[1]}](${match[2]})` },
    {
      find: /\{(\p{Script=Han}+)\|([\p{Script=Hiragana}\p{Script=Katakana}|]+)\}/gu,
      by: ({ match }) => `${match[1]}（${match[2]!.replaceAll('|', '')}）`,
    },
    // What WordPress puts around a picture.
    { find: /\[caption\b[^\]\n]*\]|\[\/caption\]/g, by: () => '' },
  ],
}
