/** Computes a container's program and files from its image, its config and the writes of other containers. */
import type { Containerd } from './containerd-state.ts'
import type { ExecRequest, RuntimeContainer } from './cri.ts'
import type { FileEdit, ShellEnvironment, TimedReply } from './shell/machine-state.ts'
import type { ShellResult } from './shell/program-result.ts'
import type { ContainerProgram, ImageBehavior } from './simulate-program.ts'
import { getImageFiles } from './image-files.ts'
import { findImage } from './image-registry.ts'
import { executeCommand } from './shell/execute.ts'
import { shiftTimes } from './shell/output-placeholders.ts'
import { createProgram, getStartError, isImageCommand } from './simulate-program.ts'

/** Returns the files that a container starts with, from its image and its volumes. */
function getInitialFiles(runtime: Containerd, container: RuntimeContainer): Record<string, string> {
  const { files = {}, volumes = {} } = container.config
  return {
    ...getImageFiles(getContainerImage(runtime, container).site, [...Object.keys(volumes), ...Object.keys(files)]),
    ...files,
  }
}

/** Returns the environment of a container's program, without later external writes. */
function getContainerEnvironment(runtime: Containerd, container: RuntimeContainer): ShellEnvironment {
  const { config, sandbox, services = [], replies, round } = container
  const { memory, user, workingDir = getContainerImage(runtime, container).workingDir, image, stdin } = config
  const { pod, ip } = runtime.sandboxes[sandbox] ?? {}
  return {
    host: config.hostname ?? pod?.name ?? '',
    namespace: pod?.namespace ?? 'default',
    address: ip ?? '',
    image,
    ...(stdin && { stdin }),
    found: services,
    ...(replies && { replies }),
    ...(round && { round }),
    files: getInitialFiles(runtime, container),
    mounts: config.mounts,
    ...(memory && { memory }),
    ...(user !== undefined && { user }),
    ...(workingDir && { cwd: workingDir }),
  }
}

function getContainerImage({ options }: Containerd, { config }: RuntimeContainer): ImageBehavior {
  const found = findImage(config.image, options.images)
  return 'image' in found ? found.image : {}
}

/** Maps a path in a shared volume to its path in another container. Returns undefined if it isn't mounted there. */
function translateVolumePath(
  path: string,
  from: Readonly<Record<string, string>> = {},
  to: Readonly<Record<string, string>> = {},
): string | undefined {
  const [folder, volume] = Object.entries(from).find(([each]) => path.startsWith(`${each}/`)) ?? []
  const other = volume && Object.keys(to).find(each => to[each] === volume)
  return other && other + path.slice(folder!.length)
}

/** Returns the writes to a container's files by other containers and by exec commands, sorted by time. */
function getExternalEdits(runtime: Containerd, container: RuntimeContainer): FileEdit[] {
  const {
    config: { volumes },
    sandbox,
    startedAt = 0,
    edits = [],
  } = container
  const sharesVolume = (other: RuntimeContainer) =>
    other.sandbox === sandbox ||
    Object.values(other.config.volumes ?? {}).some(
      volumePath => volumePath.startsWith('/') && Object.values(volumes!).includes(volumePath),
    )
  const others = volumes
    ? Object.values(runtime.containers).filter(
        each => sharesVolume(each) && each.id !== container.id && each.config.volumes && each.startedAt !== undefined,
      )
    : []
  const sharedEdits = others.flatMap(other => {
    const program = createProgram(getContainerImage(runtime, other), other.config, {
      ...getContainerEnvironment(runtime, other),
      ...(other.edits && { edits: other.edits }),
    })
    return [...program.wrote, ...(other.edits ?? [])]
      .filter(({ at }) => other.startedAt! + at <= (other.finishedAt ?? Infinity))
      .flatMap(({ at, path, text }) => {
        const localPath = translateVolumePath(path, other.config.volumes, volumes)
        return localPath
          ? [
              {
                at: Math.max(0, other.startedAt! + at - startedAt),
                path: localPath,
                ...(text !== undefined && { text: shiftTimes(text, other.startedAt! - startedAt) }),
              },
            ]
          : []
      })
  })
  return [...sharedEdits, ...edits].sort((a, b) => a.at - b.at)
}

/** Programs of containers without shared volumes. Containers are immutable, so identity is a valid cache key. */
const programCache = new WeakMap<RuntimeContainer, ContainerProgram>()

/** Predicts how a container's program runs if nothing else interferes. */
export function getContainerProgram(runtime: Containerd, container: RuntimeContainer): ContainerProgram {
  const cached = programCache.get(container)
  if (cached) return cached
  const program = createProgram(getContainerImage(runtime, container), container.config, {
    ...getContainerEnvironment(runtime, container),
    edits: getExternalEdits(runtime, container),
  })
  if (!container.config.volumes) programCache.set(container, program)
  return program
}

/** Returns a container's files `elapsed` ms after its start. */
export function getFilesAt(runtime: Containerd, container: RuntimeContainer, elapsed: number): Record<string, string> {
  const files: Record<string, string> = getInitialFiles(runtime, container)
  const writes = [...getContainerProgram(runtime, container).wrote, ...getExternalEdits(runtime, container)].sort(
    (a, b) => a.at - b.at,
  )
  for (const { path, text, at } of writes) {
    if (at > elapsed) break
    if (text === undefined) delete files[path]
    else files[path] = text
  }
  return files
}

/**
 * Runs a command in a container and returns its output and file writes. Times are relative to the container's start.
 */
export function execInContainer(
  runtime: Containerd,
  container: RuntimeContainer,
  command: readonly string[],
  now: number,
  { input = '', state, replies = [] }: Pick<ExecRequest, 'input' | 'state'> & { replies?: readonly TimedReply[] } = {},
): ShellResult & { error?: string } {
  const { config, startedAt = now } = container
  const image = getContainerImage(runtime, container)
  const problem = getStartError(image, command)
  if (problem) return { output: [], time: 0, code: 126, wrote: [], error: problem }
  const variables = Object.fromEntries((config.env ?? []).map(({ name, value = '' }) => [name, value]))
  const first = [...(config.command ?? []), ...(config.args ?? [])].join(' ') || (image.runs?.[0] ?? 'sh')
  const elapsed = now - startedAt
  // In a session, `sh -c LINE` runs in the session's own shell, so that its directory and variables last.
  const argv = state && command[1] === '-c' ? ['eval', ...command.slice(2)] : command
  return executeCommand(
    argv,
    {
      ...getContainerEnvironment(runtime, container),
      round: undefined,
      variables,
      first,
      replies,
      ...state,
      files: getFilesAt(runtime, container, elapsed),
      from: elapsed,
      runs: argv => isImageCommand(image, argv),
    },
    { input, raw: true },
  )
}
