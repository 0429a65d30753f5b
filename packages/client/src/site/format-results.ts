import type { ExerciseProgress, Progress } from './progress.ts'
import type { TableOfContents } from './table-of-contents.ts'
import { getMessages } from '../locales/messages.ts'
import { formatDate, getPercentDone } from './progress.ts'

/** Returns the plain text that a student hands in. */
export function formatResults(contents: TableOfContents, progress: Progress, now: Date): string {
  const t = getMessages('site', contents.language)
  function formatDetails({ solved, commands, hints }: ExerciseProgress): string {
    // Progress imported from `podium-tasks` has no date or counts.
    if (solved === true) return ''
    const hintCount = t('results.hints', { count: hints })
    const details = solved
      ? [solved, t('results.commands', { count: commands }), hintCount]
      : [t('results.started'), ...(hints > 0 ? [hintCount] : [])]
    return ` (${details.join(', ')})`
  }

  const exercises = contents.units.flatMap(unit => unit.exercises)
  const started = exercises.flatMap(({ id, title }) => {
    const entry = progress.exercises[id]
    return entry ? [`[${entry.solved ? 'x' : ' '}] ${title}${formatDetails(entry)}`] : []
  })
  const solved = exercises.filter(({ id }) => progress.exercises[id]?.solved).length
  const notStarted = exercises.length - started.length
  const units = contents.units.filter(({ number }) => number)
  const finished = units.filter(unit => getPercentDone([unit], progress) === 100).map(({ number }) => number)
  const summary = { list: finished.join(', ') || t('results.none'), count: units.length }
  const time = `${formatDate(now)} ${now.toTimeString().slice(0, 5)}`
  return [
    contents.title,
    [progress.name?.trim(), time].filter(Boolean).join(', '),
    '',
    ...(exercises.length > 0
      ? [
          t('results.solved', { solved, count: exercises.length }),
          ...started,
          ...(notStarted > 0 ? [t('results.not-started', { count: notStarted })] : []),
          '',
        ]
      : []),
    contents.isCourse ? t('results.lessons-finished', summary) : t('results.chapters-finished', summary),
  ].join('\n')
}
