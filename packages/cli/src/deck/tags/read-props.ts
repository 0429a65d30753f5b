import { existsSync, readFileSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { camelize } from 'vue'
import { babelParse, parse, walk } from 'vue/compiler-sfc'
import { hasDefinition, readViewClicks } from '../../illustration-files.ts'
import { parseTags } from './parse-tags.ts'

/** The parts of Babel's node for `defineProps<{ … }>()`. */
interface CallNode {
  callee?: { name?: string }
  typeParameters?: { params: { members?: { key: { name: string } }[] }[] }
}

/** In a clone, components/ also has the user's components, which may pass any attribute on. */
const RE_PODIUM_IMPORT = /from '(?:\.\.\/)+(?:packages|talk)\//
const RE_COMPONENT_IMPORT = /^import (\w+) from '(\.[^']+\.vue)'/gm

/** Reads the names of a Podium component's props. Returns undefined for any other component. */
export function readProps(file: string): string[] | undefined {
  const illustrationProps = readIllustrationProps(file)
  if (illustrationProps) return illustrationProps

  const { script, template } = readBlocks(file)
  const props = RE_PODIUM_IMPORT.test(script) ? listDeclaredProps(script) : undefined
  if (!props) return undefined

  // Attributes fall through to a root component, which is how an illustration takes `at`.
  const [root] = parseTags(template)
  const rootPath = [...script.matchAll(RE_COMPONENT_IMPORT)].find(([, name]) => name === root?.name)?.[2]
  if (!root || !rootPath) return props

  const rootFile = resolve(dirname(file), rootPath)
  if (!existsSync(rootFile)) return undefined

  const rootProps = readIllustrationProps(rootFile) ?? listDeclaredProps(readBlocks(rootFile).script) ?? []
  const taken = [...props, ...root.attributes.map(({ name }) => camelize(name))]
  return [...props, ...rootProps.filter(name => !taken.includes(name))]
}

function readIllustrationProps(file: string): string[] | undefined {
  if (!hasDefinition(file)) return undefined

  const hasViews = [...readViewClicks(file).keys()].some(view => view !== 'default')
  return [...(hasViews ? ['view'] : []), 'at', 'loadFeedback']
}

function readBlocks(file: string): { script: string; template: string } {
  const { scriptSetup, template } = parse(readFileSync(file, 'utf8'), { sourceMap: false }).descriptor
  return { script: scriptSetup?.content ?? '', template: template?.content ?? '' }
}

/** Returns undefined unless the type is a literal. Vue's `compileScript` would load TypeScript to resolve it. */
function listDeclaredProps(script: string): string[] | undefined {
  let props: string[] | undefined = []
  walk(babelParse(script, { sourceType: 'module', plugins: ['typescript'] }), {
    enter({ callee, typeParameters }: CallNode) {
      if (callee?.name === 'defineProps') props = typeParameters?.params[0]?.members?.map(({ key }) => key.name)
    },
  })
  return props
}
