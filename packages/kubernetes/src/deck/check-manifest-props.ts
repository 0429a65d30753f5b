/** Finds the pasted manifests that can't be stripped, and would be published whole. */
import type { TagProblem } from '#cli/extension'
import type { FoundSceneTag, SceneAttribute } from '../vite/find-scene-tags.ts'
import { UserError } from '#base/errors'
import { filterCommand, isPublicCommand } from '#cluster/privacy'
import { isSceneTag, SCENE_TAGS } from '#components/tags'
import { isLabInput } from '#scenes/slide'
import { findSceneTags, getPropValues } from '../vite/find-scene-tags.ts'
import { DYNAMIC } from '../vite/parse-literal.ts'
import { getLineAt } from './field-lines.ts'

/** JSON is cut off at its first key. */
const RE_MANIFEST = /\b(?:apiVersion|kind)["']?:|^[\s`[]*\{\s*$/
const RE_AFTER_ATTRIBUTE = /^(?:\s|\/?>|[:@\w-]+=["'])/
const RE_PRIVATE_FIELD = /\b(?:annotations|addresses|env)["']?\s*:/
/** Commands also take Secrets and ConfigMaps. */
const RE_PRIVATE_INPUT_FIELD = /\b(?:annotations|addresses|env|data|stringData)["']?\s*:/

const isVariable = ({ name, value }: SceneAttribute) => value === DYNAMIC || name === 'v-bind'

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

function hasPrivateValue({ name, value, text }: SceneAttribute): boolean {
  const commands = [value].flat().filter(command => typeof command === 'string')
  if (name === 'setup') return !commands.every(isPublicCommand)

  const isMasked = (command: string) => filterCommand(command, name === 'writes') !== command
  return RE_PRIVATE_INPUT_FIELD.test(text) || (['writes', 'commands'].includes(name) && commands.some(isMasked))
}

/** With one variable, the browser runs the commands, so it gets all other props as they are. */
function listWholeProps(tag: FoundSceneTag): { attribute: SceneAttribute; message: string }[] | undefined {
  const { component, attributes } = tag
  const runsCommands = component === 'EtcdWatch' || isLabInput('scheduler-decision', getPropValues(tag))
  if (!runsCommands || !isSceneTag(component)) return undefined

  const props = attributes.filter(({ name }) => name === 'v-bind' || SCENE_TAGS[component].props.includes(name))
  const variable = props.find(isVariable)
  if (!variable) return []

  return props.filter(hasPrivateValue).map(attribute => ({
    attribute,
    message: `"${variable.name}" isn't a literal prop, so "${attribute.name}" is published whole. Make all props literal, or move it to a variable`,
  }))
}

function listVariableManifests(tag: FoundSceneTag): { attribute: SceneAttribute; message: string }[] {
  if (tag.component !== 'SchedulerDecision' && getPropValues(tag).name !== 'scheduler-decision') return []

  return tag.attributes
    .filter(attribute => isVariable(attribute) && RE_PRIVATE_FIELD.test(attribute.text))
    .map(attribute => ({
      attribute,
      message: `"${attribute.name}" isn't a literal prop, so its manifest is published whole. Move the manifest to a literal prop of <SchedulerDecision>, or remove its annotations, addresses and env`,
    }))
}

export function findUnstrippedManifests(tag: FoundSceneTag, markup: string): TagProblem[] {
  return (listWholeProps(tag) ?? listVariableManifests(tag)).map(({ attribute, message }) => ({
    code: 'not-hidden',
    line: getLineAt(markup, attribute.start),
    message: `<${tag.component}>: ${message}`,
  }))
}
