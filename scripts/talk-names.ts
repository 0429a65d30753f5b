import type { LintRule } from './lint-rule.ts'
import { globSync, readFileSync } from 'node:fs'
import { basename } from 'node:path'
import { projectRoot, resolveProjectPath } from '#base/paths'
import { toPascalCase } from '../packages/cli/src/slidev/read-component-tags.ts'

/** The sources that must not name the talk's content. */
export const TOOLKIT_SOURCES = 'packages/{cli,client,compiler}/{*,src/**/*}'

/** The tags of the toolkit's own features: diagrams, and the directives `scene` and `exercise`. */
const TOOLKIT_TAGS = ['Diagram', 'Scene', 'PracticeTask']

const RE_NODE_ID = /(?<= data-node=")[^"]+/g

function listPaths(...patterns: string[]): string[] {
  return globSync(patterns, { cwd: projectRoot }).map(resolveProjectPath)
}

function listStems(...patterns: string[]): string[] {
  return listPaths(...patterns).map(path => basename(path).split('.')[0]!)
}

/** Leaves out single words, such as `street` or `shapes`, which any code may need. */
function listTalkNames(): string[] {
  const snippets = listPaths('snippets/*').map(path => basename(path))
  const components = listStems('{components,talk}/**/*.vue').filter(name => !TOOLKIT_TAGS.includes(name))
  const illustrations = listStems('talk/components/illustrations/*.ts')
  const others = listStems('snippets/*', 'talk/diagrams/*.mmd', 'talk/scenes/*.ts')

  const compounds = (names: string[]) => names.filter(name => name.includes('-'))
  return [
    ...snippets,
    ...components,
    ...compounds(illustrations).map(toPascalCase),
    ...compounds([...illustrations, ...others]),
  ]
}

function listNodeIds(): string[] {
  return listPaths('talk/diagrams/drawn/*.svg').flatMap(path => readFileSync(path, 'utf8').match(RE_NODE_ID) ?? [])
}

function matchAny(names: string[]): string {
  return `(?:${[...new Set(names)].sort().map(RegExp.escape).join('|')})`
}

/** Matches the names of the talk's files and components. A node's ID is a common word, so it counts only in a selector. */
export const RE_TALK_NAME = new RegExp(
  String.raw`(?<![\w-])${matchAny(listTalkNames())}(?![\w-])|\[data-(?:node|from|to)=["']?${matchAny(listNodeIds())}["']?\]`,
  'g',
)

export function formatTalkNameError(name: string): string {
  return `${name} belongs to the talk. Declare it through #extension: see packages/cli/README.md.`
}

/** The toolkit doesn't name the talk's snippets, components, scenes, diagrams or their nodes. */
export const talkNamesRule: LintRule = {
  create: context => ({
    Program() {
      const { sourceCode } = context
      for (const { 0: name, index } of sourceCode.text.matchAll(RE_TALK_NAME))
        context.report({ loc: sourceCode.getLocFromIndex(index), message: formatTalkNameError(name) })
    },
  }),
}
