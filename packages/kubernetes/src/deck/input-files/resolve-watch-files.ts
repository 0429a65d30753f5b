import type { TextLookup } from '#compiler'
import type { PrebuiltWatch } from '#scenes/frames'
import type { InputFile, ResolvedInput } from './types.ts'
import { posix } from 'node:path'
import { SceneInputError } from '#scenes/input'
import { DYNAMIC } from '../../vite/parse-literal.ts'
import { simulateChapter } from '../../vite/simulate-scene.ts'
import { locateWatchMessage } from './locate-watch-message.ts'
import { maskFileText } from './mask-file-text.ts'
import { readInputFile } from './read-input-file.ts'

const RE_COMMAND_FIELD = /^(?:setup|writes)\[\d+\]/

/** @throws SceneInputError */
function readWatchFiles(input: Record<string, unknown>, findText: TextLookup | undefined): InputFile[] {
  const variable = Object.keys(input).find(prop => input[prop] === DYNAMIC)
  if (variable)
    throw new SceneInputError(`files: paths are read at build time, so "${variable}" must be a literal, not a variable`)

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

function toResolvedInput(prebuilt: PrebuiltWatch, details: Partial<ResolvedInput>): ResolvedInput {
  return { input: { prebuilt }, warnings: [], locate: message => message, ...details }
}

/** Refuses a watch's input, for a reason that may be published. */
export function rejectWatch(problem: string): ResolvedInput {
  return toResolvedInput({ problem }, { problem })
}

async function playWatch(input: Record<string, unknown>, files: readonly InputFile[]): Promise<ResolvedInput> {
  const { chapter } = (await simulateChapter('etcd-watch', { ...input, files: nameFiles(files) })).value
  const locate = (message: string) => locateWatchMessage(message, files)

  if (chapter.problem === undefined) {
    const warnings = chapter.frames.flatMap(frame => frame.warnings ?? []).map(text => maskFileText(text, files))
    return toResolvedInput({ frames: chapter.frames.map(({ warnings, ...frame }) => frame) }, { warnings, locate })
  }

  const [command] = RE_COMMAND_FIELD.exec(chapter.problem) ?? []
  if (!command) return rejectWatch(chapter.problem)

  const problem = command + maskFileText(chapter.problem.slice(command.length), files)
  return toResolvedInput({ problem: `${command}: invalid command. "podium check" prints why` }, { problem, locate })
}

/** Plays a watch with its files, and replaces its whole input with the frames. */
export async function resolveWatchFiles(input: Record<string, unknown>, findText?: TextLookup): Promise<ResolvedInput> {
  try {
    return await playWatch(input, readWatchFiles(input, findText))
  } catch (error) {
    if (!(error instanceof SceneInputError)) throw error
    return rejectWatch(error.message)
  }
}
