import { basename } from 'node:path'
import { createYamlError, parseYamlDocuments } from '#base/yaml'
import { getLegacyNodes } from './legacy-nodes.ts'

/**
 * Parses a file in snippets/ that scenes and illustrations use as data.
 * @throws UserError with the file and the line
 */
export function parseSnippet(path: string, text: string): unknown {
  const documents = parseYamlDocuments<{ kind?: unknown }>(path, text)
  const selected =
    basename(path) === 'nodes.yaml' ? getLegacyNodes(documents) : documents.find(({ kind }) => kind === 'Deployment')
  if (selected) return selected

  if (documents.length > 1)
    throw createYamlError(path, 1, 'expected one YAML document, or manifests that each have a "kind"')
  return documents[0]
}
