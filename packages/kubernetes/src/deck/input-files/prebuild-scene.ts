/** Plays a watch or a scheduler's lab at build time, and replaces its whole input with the frames. */
import type { TextLookup } from '#compiler'
import type { PrebuiltScene } from '#scenes/frames'
import type { InputFile, ResolvedInput } from './types.ts'
import { posix } from 'node:path'
import { isInputPath } from '#formats/files'
import { SceneInputError } from '#scenes/input'
import { simulateChapter } from '../../vite/simulate-scene.ts'
import { locateKubectlMessage } from './locate-kubectl-message.ts'
import { maskFileText } from './mask-file-text.ts'
import { readInputFile } from './read-input-file.ts'
import { locateInFiles, readManifestProps } from './resolve-scheduler-files.ts'

/** The fields whose errors can quote kubectl. */
const RE_KUBECTL_FIELD = /^(?:(?<command>(?:setup|writes|commands)\[\d+\])|pods?\b(?:\[\d+\]|\.items)*)/

export function hasFilePaths({ files }: Record<string, unknown>): boolean {
  return Array.isArray(files) || isInputPath(files)
}

/** @throws SceneInputError */
function readCommandFiles(input: Record<string, unknown>, findText: TextLookup | undefined): InputFile[] {
  return [input.files].flat().map((path, index) => {
    const field = Array.isArray(input.files) ? `files[${index}]` : 'files'
    if (typeof path !== 'string' || path.includes('\n') || path === '')
      throw new SceneInputError(`${field}: expected a path such as ./web.yaml`)
    return readInputFile({ field, path }, findText)
  })
}

/** A command names a file by its path, or by its name if no other file has it. */
function nameFiles(files: readonly InputFile[]): Record<string, string> {
  const byPath = new Map(files.map(({ name, text }) => [name, text]))
  const names = [...byPath.keys()].map(path => posix.basename(path))
  const byName = [...byPath]
    .map(([path, text]) => [posix.basename(path), text] as const)
    .filter(([name]) => names.indexOf(name) === names.lastIndexOf(name))

  return Object.fromEntries([...byName, ...byPath])
}

function toResolvedInput(prebuilt: PrebuiltScene, details: Partial<ResolvedInput>): ResolvedInput {
  return { input: { prebuilt }, warnings: [], locate: message => message, ...details }
}

/** Refuses an input, for a reason that may be published. */
export function rejectInput(problem: string): ResolvedInput {
  return toResolvedInput({ problem }, { problem })
}

/** A message about a prop is located in that prop's file, and any other in the files that the commands read. */
function locateMessage(message: string, propFiles: readonly InputFile[], files: readonly InputFile[]): string {
  const ownFiles = propFiles.filter(({ field }) => message.startsWith(field) && !/\w/.test(message[field.length] ?? ''))
  if (ownFiles.length === 0) return locateKubectlMessage(message, files)

  const located = locateKubectlMessage(message, ownFiles)
  return located === message ? locateInFiles(ownFiles, message) : located
}

/** @throws SceneInputError if a file can't be read */
async function playWithFiles(
  scene: string,
  written: Record<string, unknown>,
  findText?: TextLookup,
): Promise<ResolvedInput> {
  const { input, files: propFiles, problems } = readManifestProps(written, findText)
  if (problems[0]) throw new SceneInputError(problems[0])

  // A command can also name the file of a prop, as in `kubectl delete -f moth.yaml`.
  const files = [...propFiles, ...(hasFilePaths(written) ? readCommandFiles(written, findText) : [])]
  const inlineFiles = hasFilePaths(written) ? undefined : (written.files as object | undefined)
  const played = files.length > 0 ? { ...input, files: { ...nameFiles(files), ...inlineFiles } } : input
  const { chapter } = (await simulateChapter(scene, played)).value
  const locate = (message: string) => locateMessage(message, propFiles, files)
  // A prop's short forms have no kind, but unlike such a file for a command, they can't be a Secret's content.
  const masked = files.filter(file => !propFiles.includes(file) || file.text.includes('Secret'))

  if (chapter.problem === undefined) {
    const warnings = chapter.frames.flatMap(frame => frame.warnings ?? []).map(text => maskFileText(text, masked))
    return toResolvedInput({ frames: chapter.frames.map(({ warnings, ...frame }) => frame) }, { warnings, locate })
  }

  const match = RE_KUBECTL_FIELD.exec(chapter.problem)
  if (!match) return { ...rejectInput(chapter.problem), locate }

  const [field] = match
  const problem = field + maskFileText(chapter.problem.slice(field.length), masked)
  const published = `${field}: invalid ${match.groups!.command ? 'command' : 'input'}. "podium check" prints why`
  return toResolvedInput({ problem: published }, { problem, locate })
}

/** Expects an input without variables. */
export async function prebuildScene(
  scene: string,
  input: Record<string, unknown>,
  findText?: TextLookup,
): Promise<ResolvedInput> {
  try {
    return await playWithFiles(scene, input, findText)
  } catch (error) {
    if (!(error instanceof SceneInputError)) throw error
    return rejectInput(error.message)
  }
}
