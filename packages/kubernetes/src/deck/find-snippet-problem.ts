import type { Tag } from '#cli/tags'
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { resolveProjectPath } from '#base/paths'
import { readUtf8File } from '#base/text'
import { toPascalCase } from '#cli/evaluate'
import { describeSnippetProblem, isSnippetTag } from '../slide/snippet-problem.ts'
import { parseLiteral } from '../vite/parse-literal.ts'

const RE_SHOWN_FILE = /^[^.].*\.(?:yaml|console)$/
const RE_DRAWN = /^:?drawn(?:=["'](?:true)?["'])?$/
const RE_BINDING = /^[^=]*=\s*.|.$/g

/** Returns undefined unless the prop is an object or an array that is written out. */
function readObjectProp(attributes: Tag['attributes'], name: string): object | undefined {
  const source = attributes.find(attribute => attribute.name === name)?.source
  const value = source && parseLiteral(source.replace(RE_BINDING, ''))
  return typeof value === 'object' && value !== null ? value : undefined
}

/** Returns the error that a tag would show in place of the file that its `of` names. */
export function findSnippetProblem({ name, attributes, source }: Tag): string | undefined {
  const component = toPascalCase(name)
  if (!isSnippetTag(component)) return undefined

  const of = attributes.find(attribute => attribute.name === 'of')
  const isBound = of ? of.value === undefined : source.includes('v-bind=')
  if (isBound) return undefined

  const folder = resolveProjectPath('snippets')
  const files = readdirSync(folder, { withFileTypes: true }).filter(entry => !entry.isDirectory())
  const shown = files.filter(file => RE_SHOWN_FILE.test(file.name))
  const snippets = Object.fromEntries(shown.map(file => [file.name, readUtf8File(join(folder, file.name))]))
  const isDrawn = attributes.some(attribute => RE_DRAWN.test(attribute.source))
  const [marks, answer] = ['marks', 'answer'].map(prop => readObjectProp(attributes, prop))
  return describeSnippetProblem(
    component,
    { of: of?.value, drawn: isDrawn, marks: [marks ?? []].flat(), answer },
    snippets,
  )
}
