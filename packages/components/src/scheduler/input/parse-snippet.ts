import { createYamlError, parseYamlDocuments } from '#base/yaml'

/**
 * Parses a file in snippets/ that scenes and illustrations use as data.
 * @throws UserError with the file and the line
 */
export function parseSnippet(path: string, text: string): unknown {
  const documents = parseYamlDocuments<{ kind?: unknown }>(path, text)
  const deployment = documents.find(({ kind }) => kind === 'Deployment')
  if (deployment) return deployment

  if (documents.length > 1)
    throw createYamlError(path, 1, 'expected one YAML document, or manifests that each have a "kind"')
  return documents[0]
}
