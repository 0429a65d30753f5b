/** The Events section of `describe`. */
import type { CoreEvent, Stored } from '../../objects.ts'
import type { CommandContext } from '../command-context.ts'
import type { DescribeWriter } from './writer.ts'
import { formatAge } from '../../apiserver/tables/duration.ts'
import { callApi, formatQuery } from '../command-context.ts'
import { NONE } from './writer.ts'

/** Formats an event's age and count: `5s (x3 over 2m)`. */
export function formatEventAge(
  { eventTime, firstTimestamp, lastTimestamp, series, count = 0 }: CoreEvent,
  now: number,
): string {
  const first = formatAge(eventTime ?? firstTimestamp, now)
  if (series) return `${formatAge(series.lastObservedTime, now)} (x${series.count} over ${first})`
  return count > 1 ? `${formatAge(lastTimestamp, now)} (x${count} over ${first})` : first
}

export function getLastSeenTime({ series, lastTimestamp, eventTime }: CoreEvent): number {
  return Date.parse(series?.lastObservedTime ?? lastTimestamp ?? eventTime ?? '') || 0
}

export async function fetchEvents(
  context: CommandContext,
  { kind, metadata }: Stored,
  uid = metadata.uid,
): Promise<CoreEvent[]> {
  const { name, namespace } = metadata
  const involved = { name, namespace, kind, uid }
  const fieldSelector = Object.entries(involved)
    .filter(([, value]) => value !== undefined)
    .map(([field, value]) => `involvedObject.${field}=${value}`)
    .join(',')
  // Events of cluster-scoped objects are stored in `default`, but kubectl searches all namespaces.
  const { items } = await callApi(
    context,
    'GET',
    `/api/v1/${namespace ? `namespaces/${namespace}/` : ''}events${formatQuery({ fieldSelector, limit: 500 })}`,
  )
  return items
}

export function writeEvents(writer: DescribeWriter, list: readonly CoreEvent[], now: number): void {
  if (!list.length) {
    writer.writeLine(`Events:\t${NONE}`)
    return
  }
  writer
    .flush()
    .writeLine('Events:')
    .writeLine('Type\tReason\tAge\tFrom\tMessage', 1)
    .writeLine('----\t------\t----\t----\t-------', 1)
  for (const event of [...list].sort((a, b) => getLastSeenTime(a) - getLastSeenTime(b))) {
    const { type, reason, source, reportingComponent, message = '', involvedObject } = event
    const fieldPrefix = involvedObject.fieldPath ? `${involvedObject.fieldPath}: ` : ''
    writer.writeLine(
      [
        type,
        reason,
        formatEventAge(event, now),
        source?.component || reportingComponent,
        fieldPrefix + message.trim(),
      ].join('\t'),
      1,
    )
  }
}
