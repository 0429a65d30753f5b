import { parseAllDocuments } from 'yaml'
import { getLegacyNodes } from '../compat/talk/nodes.ts'

/**
 * Parses a file in snippets/ that scenes and illustrations use as data.
 * @throws Error with a one-line message
 */
export function parseSnippet(name: string, text: string): unknown {
  const parsed = [...parseAllDocuments(text, { prettyErrors: false })]
  const [error] = parsed.flatMap(({ errors }) => errors)
  if (error) throw new Error(`line ${text.slice(0, error.pos[0]).split('\n').length}: ${error.message}`)

  const documents = parsed.map(document => document.toJS()).filter(value => value !== null)
  const selected =
    name === 'nodes.yaml' ? getLegacyNodes(documents) : documents.find(({ kind }) => kind === 'Deployment')
  if (selected) return selected

  if (documents.length > 1) throw new Error('expected one YAML document, or manifests that each have a "kind"')
  return documents[0]
}
