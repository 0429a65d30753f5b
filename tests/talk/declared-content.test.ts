import { readFileSync } from 'node:fs'
import postcss from 'postcss'
import { expect, it } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { SCENE_TAGS } from '#components/tags'
import content from '#extension/content'
import { compile } from '../../packages/cli/src/index.ts'
import { createStyleTag } from '../../packages/cli/src/reading-view/write-pictures.ts'
import { describeCode } from '../../talk/components/describe-code.ts'

function getWarnings(tag: string): string[] {
  return compile(`## A\n\nText.\n\n${tag}`, { file: 'a.md' }).warnings.map(({ message }) => message)
}

it.each([
  ...Object.entries(SCENE_TAGS).map(([tag, { scene }]) => [`<${tag} />`, `scene ${scene}`]),
  ['<etcd-watch />', 'scene etcd-watch'],
  ['<EtcdQuorum />', 'file NAME.slide.md'],
  ['<TerminalSession of="apply-web" />', 'file NAME.slide.md'],
])('says how to show %s in an article', (tag, directive) => {
  expect(getWarnings(tag)).toEqual([expect.stringContaining(`<!-- slide: ${directive} -->`)])
})

it.each(['<DocCardList />', '<Diagram src="a" />'])('takes %s for another site’s component', tag => {
  expect(getWarnings(tag)).toEqual([])
})

it('styles only the diagrams that have the maps’ class, whatever their nodes are called', () => {
  const { nodes } = postcss.parse(readFileSync(resolveProjectPath(content.diagramStyles!), 'utf8'))
  const rules = nodes.filter(({ type }) => type !== 'comment')
  const selectors = rules.flatMap(rule => (rule.type === 'rule' ? rule.selectors : String(rule)))

  expect(selectors.filter(selector => !selector.endsWith(':has(.job-and-name)'))).toEqual([])
})

it('embeds the maps’ styles in an SVG file, after those that they override', async () => {
  expect(await createStyleTag('<svg class="diagram"></svg>')).toMatch(/\.diagram\.inked[\s\S]*\.job-and-name/)
})

it('labels a drawn manifest for readers, with your own marks first', () => {
  const marks = [{ line: 'image', label: { en: 'What', de: 'Was' } }]
  const { annotations } = describeCode({ component: 'MarkedFile', props: { drawn: true, marks } }, 'de')!

  expect(annotations!.map(({ line }) => line)).toEqual(['image', 'replicas:', 'image:', 'resources:'])
  expect(annotations![0]!.label).toBe('Was')
})
