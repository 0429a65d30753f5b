import type { TextLookup } from '#compiler'
import type { InputPath } from '#formats/files'
import type { InputFile, ResolvedInput } from './types.ts'
import { MAX_YAML_LENGTH, stripSchedulerInput } from '#components/input'
import { isInputPath } from '#formats/files'
import { SceneInputError } from '#scenes/input'
import { findFieldLine, listYamlFields } from '../field-lines.ts'
import { RE_MANIFEST_FILE, readInputFile } from './read-input-file.ts'

function readManifestFile(source: InputPath, findText: TextLookup | undefined): InputFile {
  const findLargeText: TextLookup = (address, options) => findText?.(address, { ...options, maxBytes: MAX_YAML_LENGTH })
  if (RE_MANIFEST_FILE.test(source.path)) return readInputFile(source, findLargeText)
  throw new SceneInputError(`${source.field}: ${source.path} isn't read. End its name with .yaml, .yml or .json`)
}

function listFileProps(input: Record<string, unknown>): string[] {
  return ['nodes', 'pod', 'pods'].filter(name => [input[name]].flat().some(isInputPath))
}

export function locateInFiles(files: readonly InputFile[], message: string): string {
  for (const { field, path, text } of files.filter(file => message.startsWith(file.field))) {
    const line = findFieldLine(listYamlFields(text, field, 1), message)
    if (line) return `${path}:${line}: ${message}`
  }
  return message
}

/** Replaces each path in `nodes`, `pod` and `pods` with the whole content of its file, which must not be published. */
export function readManifestProps(
  input: Record<string, unknown>,
  findText?: TextLookup,
): { input: Record<string, unknown>; files: InputFile[]; problems: string[] } {
  const files: InputFile[] = []
  const problems: string[] = []

  function resolveEntry(value: unknown, field: string): unknown {
    if (!isInputPath(value)) return value
    try {
      const file = readManifestFile({ field, path: value }, findText)
      files.push(file)
      return file.documents.length === 1 ? file.documents[0] : file.documents
    } catch (error) {
      if (!(error instanceof SceneInputError)) throw error
      problems.push(error.message)
      // The scene adds the field again.
      return { yamlError: error.message.slice(`${field}: `.length) }
    }
  }

  const resolved = { ...input }
  for (const prop of listFileProps(input)) {
    const value = input[prop]
    resolved[prop] = Array.isArray(value)
      ? value.map((entry, index) => resolveEntry(entry, `${prop}[${index}]`))
      : resolveEntry(value, prop)
  }

  return { input: resolved, files, problems }
}

/** Replaces each path with what scheduling reads of its file. Props without a path keep their identity. */
export function resolveSchedulerFiles(input: Record<string, unknown>, findText?: TextLookup): ResolvedInput {
  const { input: resolved, files, problems } = readManifestProps(input, findText)

  const stripped = stripSchedulerInput(resolved)
  for (const prop of listFileProps(input)) resolved[prop] = stripped[prop]

  return { input: resolved, problem: problems[0], warnings: [], locate: message => locateInFiles(files, message) }
}
