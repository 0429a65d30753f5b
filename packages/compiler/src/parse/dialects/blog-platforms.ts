import type { Dialect } from './dialect.ts'

const RE_HASHNODE_EMBED = /^%\[(https?:[^\]\s]+)\](?=[ \t]*$)/gm
const RE_ZENN_EMBED = /^@\[(\w+)\]\(([^()\s]+)\)(?=[ \t]*$)/gm
const RE_SIZED_IMAGE = /!\[([^[\]\n]*)\]\(([^()\s]+)[ \t]+=\d*x\d*\)/g
const RE_RUBY = /\{(\p{Script=Han}+)\|([\p{Script=Hiragana}\p{Script=Katakana}|]+)\}/gu
const RE_WORDPRESS_CAPTION = /\[caption(?: \w+=[^\]\n]*\]|\](?=[ \t]*(?:<|!?\[)))|\[\/caption\]/g

function convertZennEmbed([, service, target = '']: RegExpMatchArray): string | undefined {
  if (/^https?:/.test(target)) return `<${target}>`
  return service === 'youtube' ? `<https://youtu.be/${target}>` : undefined
}

/** Markdown extensions of Hashnode, Zenn, HackMD and WordPress. */
export const blogPlatforms: Dialect = {
  name: 'blogs',
  selectors: { markup: [RE_HASHNODE_EMBED, RE_ZENN_EMBED, RE_SIZED_IMAGE, RE_RUBY, /\[\/caption\]/] },
  inline: [
    { pattern: RE_HASHNODE_EMBED, replace: ({ match }) => `<${match[1]}>` },
    { pattern: RE_ZENN_EMBED, replace: ({ match }) => convertZennEmbed(match) },
    { pattern: RE_SIZED_IMAGE, replace: ({ match }) => `![${match[1]}](${match[2]})` },
    { pattern: RE_RUBY, replace: ({ match }) => `${match[1]}（${match[2]!.replaceAll('|', '')}）` },
    { pattern: RE_WORDPRESS_CAPTION, replace: () => '' },
  ],
}
