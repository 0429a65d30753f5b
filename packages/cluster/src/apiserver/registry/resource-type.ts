/** Describes a resource to the generic storage layer. */
import type { FieldError } from '../field-error.ts'
import type { ResourceNames, Unstructured } from '../status-errors.ts'
import type { TablePrinter } from '../tables/printers.ts'
import type { NameRule } from '../validation/names.ts'

/**
 * A resource's names, etcd key prefix and strategy. Hooks mutate `object` or return field errors, and `old` is the
 * stored object. All throw 501 for anything that isn't modelled.
 */
export interface ResourceType extends ResourceNames {
  version: string
  namespaced: boolean
  /** The key prefix, `/registry/pods/`. */
  prefix: string
  nameRule: NameRule
  /** The watch cache's name, if it differs from the resource's. Such caches are created on demand. */
  store?: string
  /** Decodes a kind that has no struct definition. */
  read?: (input: Unstructured, kind: string, apiVersion: string) => { object: Unstructured; unknown: string[] }
  printer?: TablePrinter
  subresources: readonly string[]
  shortNames?: readonly string[]
  /** `all`: shown by `kubectl get all`. */
  categories?: readonly string[]
  /** Applies API defaults to every incoming object. */
  defaults?: (object: Unstructured) => void
  prepareForCreate?: (object: Unstructured) => void
  prepareForUpdate?: (object: Unstructured, old: Unstructured) => void
  /** Resets the fields that an update through `/status` may not change. */
  prepareForStatus?: (object: Unstructured, old: Unstructured) => void
  validate?: (object: Unstructured) => FieldError[]
  /** Runs after `validate`, only for a new object. */
  validateCreate?: (object: Unstructured) => FieldError[]
  /** Runs on updates, in addition to `validate` and the table in immutable-fields.ts. */
  validateUpdate?: (object: Unstructured, old: Unstructured) => FieldError[]
  validateStatus?: (object: Unstructured, old: Unstructured) => FieldError[]
  /** Returns the fields whose change increments metadata.generation. Omit it for kinds without a generation. */
  getGenerationFields?: (object: Unstructured) => unknown
  /** Field selectors besides metadata.name and metadata.namespace. */
  fields?: Record<string, (object: Unstructured) => unknown>
  /**
   * Error style for an unknown field selector: `known` lists the two metadata fields, `label` is the older message.
   * Default: 501.
   */
  unknownField?: 'known' | 'label'
  /** DELETE returns the object even if it is removed immediately. */
  returnsDeletedObject?: boolean
  /** A PUT without resourceVersion overwrites. */
  unconditionalUpdate?: boolean
  deleteCollection?: boolean
  /** Warnings for a new object that is valid but probably wrong. */
  warnings?: (object: Unstructured) => string[]
  /** A warning sent with every response. */
  warning?: string
}

/** Returns the apiVersion of a resource's objects, e.g. `v1` or `apps/v1`. */
export function getApiVersion({ group, version }: { group: string; version: string }): string {
  return group ? `${group}/${version}` : version
}

/** The name of a resource's watch cache. */
export const getStoreName = ({ store, resource }: Pick<ResourceType, 'store' | 'resource'>): string => store ?? resource
