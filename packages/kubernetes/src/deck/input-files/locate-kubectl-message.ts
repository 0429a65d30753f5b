import type { InputFile } from './types.ts'
import { posix } from 'node:path'
import { isObject } from '#scenes/input'
import { listYamlFields } from '../field-lines.ts'

/** The start of a field's path in a file: its document, and its item in a List. */
const RE_OBJECT_PATH = /^\[(\d+)\](?:\.items\[(\d+)\])?\.?/
const RE_WARNINGS_BEFORE_ERROR = /Warning: .*?(?=Error from server|error: |The \w+ \S+ is invalid)/g
const RE_FILENAME_FLAG = /\s(?:-f|--filename)\b/

function findObjectName({ documents }: InputFile, index: number, item: string | undefined): unknown {
  const document = documents[index] as { items?: unknown[] } | undefined
  const object = item === undefined ? document : document?.items?.[Number(item)]
  return isObject(object) && isObject(object.metadata) ? object.metadata.name : undefined
}

/** kubectl names a field without its document, so the longest match wins, and then an object that it names too. */
function listMentions(file: InputFile, message: string): { location: string; rank: number }[] {
  return listYamlFields(file.text, '', 1).flatMap(([path, line]) => {
    const [start, index, item] = RE_OBJECT_PATH.exec(path) ?? []
    const field = path.slice(start?.length)
    if (!start || !field || !message.includes(field)) return []

    const isNamed = message.includes(`"${findObjectName(file, Number(index), item)}"`)
    return { location: `${file.path}:${line}`, rank: field.length * 2 + Number(isNamed) }
  })
}

/** Prefixes one of kubectl's messages with the file and the line of the field that it mentions. */
export function locateKubectlMessage(message: string, files: readonly InputFile[]): string {
  const cause = message.replace(RE_WARNINGS_BEFORE_ERROR, '')
  const manifests = files.filter(({ documents }) => documents.length > 0)
  const named = manifests.filter(({ name }) => cause.includes(posix.basename(name)))
  // A command that reads a folder names none of its files.
  const read = named.length === 0 && RE_FILENAME_FLAG.test(cause) ? manifests : named

  const [best] = read.flatMap(file => listMentions(file, cause)).toSorted((a, b) => b.rank - a.rank)
  return best ? `${best.location}: ${message}` : message
}
