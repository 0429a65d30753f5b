import type { NodeInput, PodInput } from './cluster-input.ts'
import { UserError } from '#base/errors'
import { resolveProjectPath } from '#base/paths'
import { readUtf8File } from '#base/text'
import { readQuantity } from '#scenes/input'
import { readNodes } from './cluster-input.ts'
import { parseSnippet } from './parse-snippet.ts'
import { getPodInput } from './pod-input.ts'

function readSnippet<T>(name: string, read: (value: any) => T): T {
  const path = `snippets/${name}`
  const file = resolveProjectPath(path)
  const value = parseSnippet(file, readUtf8File(file))

  try {
    return read(value)
  } catch (error) {
    throw new UserError(`${path}: ${(error as Error).message.split('\n')[0]}`, { cause: error })
  }
}

/** @throws UserError unless snippets/nodes.yaml lists one to five nodes */
export function readDefaultNodes(): NodeInput[] {
  return readSnippet('nodes.yaml', value => readNodes({ value, path: 'nodes' }, 5) && value)
}

/** @throws UserError unless the Deployment in snippets/web.yaml requests CPU and memory */
export function readDefaultPod(): PodInput {
  return readSnippet('web.yaml', deployment => {
    const value = getPodInput(deployment)
    for (const name of ['cpu', 'memory'] as const) readQuantity({ value: value[name], path: `requests.${name}` })
    return value
  })
}
