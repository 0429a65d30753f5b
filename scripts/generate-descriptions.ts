/**
 * Generates packages/cluster/src/descriptions.json, the API field descriptions: `node scripts/generate-descriptions.ts`
 *
 * The texts are Kubernetes' own, taken from the kubernetes-models package, which is generated from the API
 * specification. Run it again when the simulator targets another release or gains a kind.
 */
import type { Unstructured } from '#cluster/apiserver'
import { copyFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { projectRoot } from '#base/paths'
import { getOpenApiResponse } from '#cluster/apiserver'

const modules = join(projectRoot, 'node_modules')
const SHARED_FOLDERS = [
  'kubernetes-models/v1',
  '@kubernetes-models/apimachinery/apis/meta/v1',
  '@kubernetes-models/apimachinery/util/intstr',
  '@kubernetes-models/apimachinery/api/resource',
]

const parseDocComment = (comment: string) =>
  comment
    .replaceAll(/^ *\* ?/gm, '')
    .replaceAll(/\\([*/])/g, '$1')
    .trim()

/** Descriptions by field name. The empty key describes the type. */
type TypeDescriptions = Record<string, string>

/** Reads the doc comments of a file's first type and its fields. */
function readDescriptions(file: string): TypeDescriptions {
  const text = readFileSync(file, 'utf8')
  const [, about = '', rest = ''] =
    /^\/\*\*\n((?: \*.*\n)+) \*\/\nexport (?:interface|type|declare class) ([\s\S]*?)^\}/m.exec(text) ?? []
  const fields = [...rest.matchAll(/^ {4}\/\*\*\n((?: {5}\*.*\n)+?) {5}\*\/\n {4}"?([\w$-]+)/gm)]
  return {
    '': parseDocComment(about),
    ...Object.fromEntries(fields.map(([, comment = '', name = '']) => [name, parseDocComment(comment)])),
  }
}

const { apiVersion = '', kind = '' } = readDescriptions(
  join(modules, '@kubernetes-models/apimachinery/apis/meta/v1/DeleteOptions.d.ts'),
)
/** By OpenAPI schema name. The empty key holds the fields that all kinds share. */
const texts: Record<string, TypeDescriptions> = { '': { apiVersion, kind } }
const { paths } = getOpenApiResponse('/openapi/v3')!.body as Unstructured
for (const path of Object.keys(paths)) {
  const {
    components: { schemas },
  } = getOpenApiResponse(`/openapi/v3/${path}`)!.body as Unstructured
  const groupFolders = path.startsWith('apis/') ? [`kubernetes-models/${path.slice('apis/'.length)}`] : []
  for (const name of Object.keys(schemas)) {
    const file = [...groupFolders, ...SHARED_FOLDERS]
      .map(folder => join(modules, folder, `${name.split('.').at(-1)}.d.ts`))
      .find(existsSync)
    if (!file) continue
    const found = readDescriptions(file)
    const known = texts[name]
    // A later group may have a type of the same name.
    if (!known) texts[name] = found
    else if (JSON.stringify(known) !== JSON.stringify(found)) texts[`${path}/${name}`] = found
  }
}

// The licence must ship with the texts.
copyFileSync(
  join(modules, '@kubernetes/client-node/LICENSE'),
  join(projectRoot, 'packages/cluster/src/descriptions.LICENSE'),
)
const credit =
  'From Kubernetes, https://github.com/kubernetes/kubernetes. Copyright The Kubernetes Authors. Licensed under the Apache License, Version 2.0: https://www.apache.org/licenses/LICENSE-2.0'
const file = join(projectRoot, 'packages/cluster/src/descriptions.json')
writeFileSync(file, `${JSON.stringify({ credit, texts }, null, 2)}\n`)
console.log(`${Object.keys(texts).length} types: ${file}`)
