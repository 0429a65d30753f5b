/** Fits the scheduling chart's names and reasons, whose length the author and the scheduler decide. */
import type { ChartCanvas } from '#scenes/charts'
import type { ComparedNode, NodeTaint } from '#scenes/frames'
import { dropHash } from '#scenes/frames'
import { stripPrefix } from '../script/scheduler-filters.ts'

export type Translate = ChartCanvas['t']

const MIB_PER_GIB = 1024

/** As in a manifest, a fraction of a CPU is in millicores, and whole GiB aren't in MiB. */
export function formatAmount(t: Translate, unit: string, count: number): string {
  if (unit === 'cpu' && !Number.isInteger(count)) return `${Math.round(count * 1000)}m`
  if (unit === 'MiB' && count > 0 && count % MIB_PER_GIB === 0) return formatAmount(t, 'GiB', count / MIB_PER_GIB)

  return t('quantity', { unit, count })
}

export function formatTaint({ name, value }: NodeTaint): string {
  return stripPrefix(name) + (value ? `=${value}` : '')
}

export function formatLabel(t: Translate, { name, value }: ComparedNode['labels'][number]): string {
  return value === undefined ? t('no-label', { name: stripPrefix(name) }) : `${stripPrefix(name)}=${value}`
}

/** All names, and then fewer and fewer with a count of the rest: `a, b, c`, `a, b +1`, `a +2`. */
export function listNameTexts(names: readonly string[]): string[] {
  const format = (shown: readonly string[]) =>
    shown.join(', ') + (shown.length < names.length ? ` +${names.length - shown.length}` : '')
  const lists = [names, names.slice(0, 2), names.slice(0, 1)]
  const texts = new Set(lists.flatMap(list => [format(list), format(list.map(dropHash))]))

  // A label cuts the last text if none fits, so that one must be whole.
  const last = format(lists.at(-1)!)
  return [...texts].at(-1) === last ? [...texts] : [...texts, last]
}
