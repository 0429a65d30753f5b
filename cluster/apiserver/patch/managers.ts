/** The entries of `metadata.managedFields`: kept field by field once somebody applies an object. */
import type { Doc } from '../status.ts'
import type { Fields, Path } from './owned-fields.ts'
import { same } from '../plain-data.ts'
import { fieldsOf, fromPaths, pathsOf, pathText, valueAt, without } from './owned-fields.ts'

/** An entry of managedFields, and its fields as paths. */
export interface Manager { entry: Doc, paths: Path[] }

const read = (entry: Doc): Manager => ({ entry, paths: pathsOf((entry.fieldsV1 ?? {}) as Fields) })
export function write({ entry, paths }: Manager): Doc {
  return {
    ...entry,
    fieldsType: 'FieldsV1',
    fieldsV1: fromPaths(paths),
  }
}

/** Whether a client's managedFields can be read. */
export function areManagers(entries: unknown): entries is Doc[] {
  try {
    return Array.isArray(entries)
      && entries.every(
        entry =>
          typeof entry.manager === 'string' && read(entry).paths.every(path => typeof pathText(path) === 'string'),
      )
  }
  catch {
    return false
  }
}

/** Whether somebody has applied the object: from then on it is known who set what. */
export function isApplied({ metadata }: Doc) {
  return metadata.managedFields?.some((entry: Doc) => entry.operation === 'Apply') ?? false
}

/** Who manages what. Before the first apply all fields count as the creator's. */
export function managersOf(old: Doc): Manager[] {
  const managers: Manager[] = (old.metadata.managedFields ?? []).map(read)
  const creator = managers.find(({ entry }) => !entry.subresource)
  if (!isApplied(old) && creator)
    creator.paths = pathsOf(fieldsOf(old))
  return managers
}

/** managedFields after a plain write: whoever changed a field has it now. */
export function managersAfterUpdate(object: Doc, old: Doc, entry: Doc): Doc[] {
  const changed = pathsOf(fieldsOf(object)).filter(path => !same(valueAt(object, path), valueAt(old, path)))
  const isOwn = (each: Doc) =>
    each.manager === entry.manager && each.operation === 'Update' && each.subresource === entry.subresource
  const managers = managersOf(old).map(({ entry: each, paths }) => ({
    entry: each,
    paths: without(paths, changed).filter(path => valueAt(object, path) !== undefined),
  }))
  const own = managers.find(each => isOwn(each.entry))
  const others = managers.filter(each => each !== own && (each.paths.length || each.entry.subresource))
  if (!changed.length && !entry.subresource)
    return managers.map(write)
  return [...others, { entry, paths: [...own?.paths ?? [], ...changed] }].map(write)
}
