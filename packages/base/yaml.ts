/** Parses YAML, with errors that name the line and a fix. */
export { createYamlError, isYamlError, parseYamlDocuments, parseYamlMapping } from './src/parse-yaml.ts'
