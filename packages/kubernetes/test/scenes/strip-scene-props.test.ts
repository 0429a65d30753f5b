import { parseSync } from '@slidev/parser'
import { expect, it } from 'vitest'
import { parseTags } from '#cli/tags'
import { findFieldLine, listExpressionFields, listYamlFields } from '../../src/deck/field-lines.ts'
import { findTagProblems, stripProps } from '../../src/deck/tag-hooks.ts'
import { findSceneTags, getPropValues } from '../../src/vite/find-scene-tags.ts'
import { parseExpression } from '../../src/vite/parse-literal.ts'
import { findSceneRequests } from '../../src/vite/scene-imports.ts'
import { stripSceneProps } from '../../src/vite/strip-scene-props.ts'

const POD = `
# PRIVATE
kind: Pod

metadata:
  name: web
  annotations: { owner: PRIVATE }
---
`
const readProps = (markdown: string) => getPropValues(findSceneTags(markdown)[0]!)

it.each([
  `<SchedulerDecision pod="${POD}" />`,
  `<scheduler-decision :nodes="nodes" v-bind:pod="\`${POD}\`" />`,
  `<Scene :input="{ pod: \`${POD}\` }" name="scheduler-decision" />`,
  `<SchedulerDecision :pod="{ kind: 'Pod', metadata: { name: 'web', annotations: { owner: 'PRIVATE' } } }" />`,
])('strips %j, and keeps one slide and its line numbers', tag => {
  const written = `Text\n\n${tag}\n\nMore text`
  const published = stripProps(written, 'a.slide.md')

  expect(published).toContain('"name":"web"')
  expect(published).not.toContain('PRIVATE')
  expect(published.split('\n')).toHaveLength(written.split('\n').length)
  expect(published.split('\n\n')).toHaveLength(3)
  expect(parseSync(published, 'a.md').slides).toHaveLength(1)
  expect(stripSceneProps(published)).toBe(published)
})

it.each([
  [`pod="\nkind: Pod\nmetadata:\n  resourceVersion: "1"\n\n  annotations: { a: PRIVATE }\n"`, 4, '&quot;'],
  [`:nodes="\`\napiVersion: v1\nvalue: "/a"\n\`"`, 3, '&quot;'],
  [`pod='\nkind: Pod\n# Don't edit\n'`, 3, '&#39;'],
  [`:pod="{\n"kind": "Pod" }"`, 2, '&quot;'],
])('refuses a manifest that a quote cuts off: %j', (prop, line, entity) => {
  expect(() => stripProps(`<SchedulerDecision ${prop} />`, 'a.slide.md')).toThrow(
    new RegExp(`^a.slide.md:${line}: .*Move the YAML to a file, as in (pod|nodes)="./\\1.yaml".*${entity}$`),
  )
})

it.each([
  [':pod="String.raw`metadata: { annotations: { a: b } }`"', ['not-hidden']],
  [':pod="{ metadata: { name, annotations: {} } }"', ['not-hidden']],
  [':pod v-bind="{ nodes: { status: { addresses: [] } } }"', ['not-hidden']],
  [':pod="{ cpu }"', []],
])('says whether %s publishes private fields', async (prop, codes) => {
  const markdown = `<SchedulerDecision ${prop} />`
  const problems = await findTagProblems(parseTags(markdown)[0]!, markdown, 'en', () => undefined)
  expect(problems.map(({ code }) => code)).toEqual(codes)
})

it('keeps the values of files and captions', () => {
  const files = { 'a.yaml': 'a: 1\n\n---\nb: <!--\n' }
  const tag = `<EtcdWatch :files="{ 'a.yaml': \`${files['a.yaml']}\` }" :captions="[\n'&eacute;&#34; &amp;lt; {{ a }}']" />`
  expect(readProps(stripSceneProps(tag))).toEqual({ files, captions: ['é" &lt; {{ a }}'] })
})

it.each(['```vue\nTAG\n```', 'Write `TAG`.', '<!-- TAG -->'])('neither edits nor simulates %j', template => {
  const markdown = template.replace('TAG', `<SchedulerDecision pod="{ kind: Pod, status: { podIP: PRIVATE } }" />`)
  expect(stripSceneProps(markdown)).toBe(markdown)
  expect(findSceneRequests(markdown)).toEqual([])
})

it.each([
  ['pods[1].metadata.labels.a.io/b: wrong', 17],
  ['pods[1].spec.volumes[0]: missing', 14],
  ['pod.cpu: wrong', 20],
  ['pod.cpus: unknown', 19],
  ['no path', undefined],
])('finds the line of %j', (message, line) => {
  const source = `{
    pods: \`
      kind: Pod
      ---
      kind: Pod
      metadata:
        labels:
          a.io/b: c
    \`,
    'pod': {
      cpu: 1 } }`
  expect(findFieldLine(listExpressionFields(parseExpression(source), '', { firstLine: 10 }), message)).toBe(line)
})

it('finds a line in a string that starts with a document marker', () => {
  const fields = listYamlFields('\n---\nkind: Pod\nspec:\n  volumes:\n  - a\n  - b', 'pod', 3)
  expect(findFieldLine(fields, 'pod.spec.volumes[1]: ignored')).toBe(9)
})
