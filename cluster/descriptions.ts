/** What the API's types and fields are for, in Kubernetes' own words: the model tells schemas without them. */
import type { Doc } from './apiserver/status.ts'

type Texts = Readonly<Record<string, string | undefined>>

/** Adds its texts to a document of `/openapi/v3/`. */
export type Describe = (path: string, document: Doc) => Doc

/** The values that a field may have: its text lists them. */
function valuesIn(text = ''): string[] {
  const [, list = ''] = text.split('Possible enum values:\n')
  return [...list.matchAll(/^ - `"(.*?)"`/gm)].map(([, value]) => value!)
}

function describeField(schema: Doc, description: string | undefined): Doc {
  const values = valuesIn(description)
  return {
    ...schema,
    ...(description && { description }),
    ...(values.length && schema.type === 'string' && { enum: values }),
  }
}

function describeType(schema: Doc, texts: Texts, common: Texts): Doc {
  const properties = Object.entries<Doc>(schema.properties ?? {}).map(([name, field]) => [
    name,
    describeField(field, texts[name] ?? common[name]),
  ])
  return {
    ...schema,
    ...(texts[''] && { description: texts[''] }),
    ...(schema.properties && { properties: Object.fromEntries(properties) }),
  }
}

/** Loads the texts, which are long: only for whoever asks for them. */
export async function loadDescriptions(): Promise<Describe> {
  const { default: file } = await import('./descriptions.json', { with: { type: 'json' } })
  const texts = file.texts as unknown as Readonly<Record<string, Texts>>
  return (path, document) => {
    const group = /^\/openapi\/v3\/([^?]*)/.exec(path)?.[1]
    const schemas = Object.entries<Doc>(document.components.schemas).map(([name, schema]) => [
      name,
      describeType(schema, texts[`${group}/${name}`] ?? texts[name] ?? {}, texts['']!),
    ])
    return { ...document, components: { ...document.components, schemas: Object.fromEntries(schemas) } }
  }
}
