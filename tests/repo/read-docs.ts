import type { Root } from 'mdast'
import { readdirSync, readFileSync } from 'node:fs'
import remarkGfm from 'remark-gfm'
import remarkParse from 'remark-parse'
import { unified } from 'unified'
import { visit } from 'unist-util-visit'
import { resolveProjectPath } from '#base/paths'

export const GETTING_STARTED = 'docs/guide/getting-started.md'

/** The pages whose commands the tests run. */
export const QUICK_STARTS: readonly string[] = ['README.md', GETTING_STARTED]

/** Matches the commands that tests/e2e/docs.test.ts runs. tests/repo/docs.integration.test.ts runs the others. */
export const RE_BROWSER_COMMAND = /^(?:present|export|build|preview)\b/

/** Lists the documentation pages, relative to the project root. */
export function listPages(): string[] {
  const manual = readdirSync(resolveProjectPath('docs'), { recursive: true, encoding: 'utf8' })
    .filter(file => file.endsWith('.md'))
    .map(file => `docs/${file.replaceAll('\\', '/')}`)
  return ['README.md', 'CONTRIBUTING.md', ...manual]
}

export function parsePage(page: string): Root {
  return unified()
    .use(remarkParse)
    .use(remarkGfm)
    .parse(readFileSync(resolveProjectPath(page), 'utf8'))
}

export function readCodeBlocks(page: string, language: string): string[] {
  const blocks: string[] = []
  visit(parsePage(page), 'code', ({ lang, value }) => void (lang === language && blocks.push(value)))
  return blocks
}

/** Returns the lines of a page's shell blocks, without comments. */
export function readShellLines(page: string): string[] {
  return readCodeBlocks(page, 'sh').flatMap(block => block.split('\n').map(line => line.replace(/\s+#.*/, '')))
}

/** Returns the arguments of a shell line that runs `podium`, up to any redirection. Drops `--with`, so that no test calls a real model. */
export function getPodiumArguments(line: string): string | undefined {
  return /(?:^|\| )(?:npx )?podium ([^>]+)/
    .exec(line)?.[1]
    ?.trim()
    .replace(/ --with[ =](?:"[^"]*"|'[^']*'|\S+)/, '')
}
