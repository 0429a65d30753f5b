/** What the generic storage needs to know of one resource. */
import type { FieldError } from '../field-error.ts'
import type { Doc, Named } from '../status.ts'
import type { Printer } from '../tables/kinds.ts'
import type { NameRule } from '../validation/names.ts'

/**
 * One resource: names, key prefix in etcd, and what makes it differ from the others. Functions change `object` in place
 * or return field errors; `old` is the stored object. All throw 501 for what isn't modelled.
 */
export interface ResourceType extends Named {
  version: string
  namespaced: boolean
  /** The key prefix, `/registry/pods/`. */
  prefix: string
  nameRule: NameRule
  /** The name of its watch cache, where that isn't the resource's. Such a cache is made when somebody first asks. */
  store?: string
  /** Reads an object of a kind that has no struct here. */
  read?: (given: Doc, kind: string, apiVersion: string) => { object: Doc, unknown: string[] }
  printer?: Printer
  subresources: readonly string[]
  shortNames?: readonly string[]
  /** `all`: shown by `kubectl get all`. */
  categories?: readonly string[]
  /** Fills in the API's defaults: on every object that comes in. */
  defaults?: (object: Doc) => void
  prepareForCreate?: (object: Doc) => void
  prepareForUpdate?: (object: Doc, old: Doc) => void
  /** What an update through `/status` may not change is put back. */
  prepareForStatus?: (object: Doc, old: Doc) => void
  validate?: (object: Doc) => FieldError[]
  /** Beyond `validate`, which runs on updates too. */
  validateUpdate?: (object: Doc, old: Doc) => FieldError[]
  validateStatus?: (object: Doc, old: Doc) => FieldError[]
  /** The part whose change raises metadata.generation; absent: the kind has no generation. */
  generationOf?: (object: Doc) => unknown
  /** Field selectors besides metadata.name and metadata.namespace. */
  fields?: Record<string, (object: Doc) => unknown>
  /**
   * The words for an unknown field selector: `known` lists the two of metadata, `label` is the older text; absent: 501.
   */
  unknownField?: 'known' | 'label'
  /** DELETE answers with the object even when it is gone at once. */
  answersDeleted?: boolean
  /** A PUT without resourceVersion overwrites. */
  unconditionalUpdate?: boolean
  deleteCollection?: boolean
  /** About a new object that is taken, but hardly meant so. */
  warnings?: (object: Doc) => string[]
  /** A warning on every answer. */
  warning?: string
}

/** apiVersion of the resource's objects: `v1`, `apps/v1`. */
export function apiVersionOf({ group, version }: { group: string, version: string }): string {
  return group ? `${group}/${version}` : version
}

/** The name of a resource's watch cache. */
export const storeOf = ({ store, resource }: Pick<ResourceType, 'store' | 'resource'>): string => store ?? resource
