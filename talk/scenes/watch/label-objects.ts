/** Short, distinct labels for the objects of a custom watch. */
import type { Text } from '../../../src/kubernetes/scenes/text-types.ts'
import type { Revision } from './list-revisions.ts'
import { shortenNames } from '../../../src/kubernetes/scenes/shorten-names.ts'
import { groupBy } from './group-by.ts'
import { createPhrase } from './phrases.ts'

/** Returns the label of the revisions' object, such as `pod/web`, or counts their objects. */
export type ObjectLabeller = (revisions: readonly Revision[]) => Text

/** Has the namespace unless it is the default, and no template hash: `web-…-bhr6v (dev)`. */
function getName({ object }: Revision): string {
  const { name, namespace = 'default', labels } = object.metadata
  const shortName = name.replace(`-${labels?.['pod-template-hash']}-`, '-…-')
  return namespace === 'default' ? shortName : `${shortName} (${namespace})`
}

export function createObjectLabeller(allRevisions: readonly Revision[], maxNameLength: number): ObjectLabeller {
  const objects = groupBy(allRevisions, ({ key }) => key).map(([first]) => first!)
  const names = shortenNames(objects.map(getName), maxNameLength)
  const labels = new Map(objects.map(({ key, object }, index) => [key, `${object.kind.toLowerCase()}/${names[index]}`]))

  return revisions => {
    const { key, request } = revisions[0]!
    const count = new Set(revisions.map(revision => revision.key)).size
    if (count === 1) return labels.get(key)!

    const isOneKind = new Set(revisions.map(({ object }) => object.kind)).size === 1
    return isOneKind ? `${count} ${request.resource.split('/')[0]}` : createPhrase('objects', { count })
  }
}
