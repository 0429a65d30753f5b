/** Finds the pasted manifests that can't be stripped, and would be published whole. */
import type { TagProblem } from '#cli/extension'
import type { FoundSceneTag, SceneAttribute } from '../vite/find-scene-tags.ts'
import { UserError } from '#base/errors'
import { SCENE_TAGS } from '#components/tags'
import { isLabInput } from '#scenes/slide'
import { findSceneTags, getPropValues } from '../vite/find-scene-tags.ts'
import { DYNAMIC } from '../vite/parse-literal.ts'
import { getLineAt } from './field-lines.ts'

/** JSON is cut off at its first key. */
const RE_MANIFEST = /\b(?:apiVersion|kind)["']?:|^[\s`[]*\{\s*$/
const RE_AFTER_ATTRIBUTE = /^(?:\s|\/?>|[:@\w-]+=["'])/
const RE_PRIVATE_FIELD = /\b(?:annotations|addresses|env)["']?\s*:/
/** A lab also takes Secrets and ConfigMaps. */
const RE_PRIVATE_LAB_FIELD = /\b(?:annotations|addresses|env|data|stringData)["']?\s*:/

function formatPathExample(prop: string): string {
  if (prop === 'files') return `:files="['./web.yaml']"`
  return prop === 'input' ? `:input="{ pod: './pod.yaml' }"` : `${prop}="./${prop}.yaml"`
}

/**
 * kubectl prints both kinds of quotes, and the one that delimits a prop ends it early.
 * @throws UserError at the first such quote
 */
export function rejectStrayQuotes(markup: string, file: string, lineOffset = 0): void {
  const isCut = ({ text, end }: SceneAttribute) => RE_MANIFEST.test(text) && !RE_AFTER_ATTRIBUTE.test(markup.slice(end))

  for (const { component, attributes } of findSceneTags(markup)) {
    const cut = attributes.find(isCut)
    if (!cut) continue

    const quote = markup[cut.end - 1]
    throw new UserError(
      `${file}:${lineOffset + getLineAt(markup, cut.end)}: <${component}>: a quote ends the value of "${cut.name}" here. ` +
        `Move the YAML to a file, as in ${formatPathExample(cut.name)}, or replace each ${quote} inside it with ${quote === '"' ? '&quot;' : '&#39;'}`,
    )
  }
}

export function findUnstrippedManifests(tag: FoundSceneTag, markup: string): TagProblem[] {
  if (tag.component !== 'SchedulerDecision' && getPropValues(tag).name !== 'scheduler-decision') return []

  const isVariable = ({ name, value }: SceneAttribute) => value === DYNAMIC || name === 'v-bind'
  // With commands, one variable makes the browser apply all manifests.
  const labVariable = isLabInput('scheduler-decision', getPropValues(tag))
    ? tag.attributes.find(({ name, value }) => value === DYNAMIC && SCENE_TAGS.SchedulerDecision.props.includes(name))
    : undefined

  const describeCause = ({ name }: SceneAttribute) =>
    labVariable
      ? `"${labVariable.name}" isn't a literal prop, so "${name}" is published whole. Make all props literal`
      : `"${name}" isn't a literal prop, so its manifest is published whole. Move the manifest to a literal prop of <SchedulerDecision>`

  const pattern = labVariable ? RE_PRIVATE_LAB_FIELD : RE_PRIVATE_FIELD
  const fields = labVariable ? 'annotations, addresses, env and data' : 'annotations, addresses and env'

  return tag.attributes
    .filter(attribute => (labVariable || isVariable(attribute)) && pattern.test(attribute.text))
    .map(attribute => ({
      code: 'not-hidden',
      line: getLineAt(markup, attribute.start),
      message: `<${tag.component}>: ${describeCause(attribute)}, or remove its ${fields}`,
    }))
}
