import type { MarkdownTransformContext } from '@slidev/types'
import { relative } from 'node:path'
import process from 'node:process'
import { formatProblem } from '#cli/log'
import { createTextLookup } from '#cli/sources'
import { rejectStrayQuotes } from '../deck/check-manifest-props.ts'
import { checkSceneTag } from '../deck/check-scene-tag.ts'
import { listFileEdits } from '../deck/input-files/resolve-tag-files.ts'
import { findSceneTags } from './find-scene-tags.ts'
import { getDeckLanguage } from './scene-imports.ts'
import { listPropEdits } from './strip-scene-props.ts'

/** Prints what `podium check` would. */
async function logSceneProblems({ slide, options }: MarkdownTransformContext): Promise<void> {
  const { raw, start, filepath } = slide.source
  const file = relative('.', filepath)

  for (const tag of findSceneTags(raw)) {
    for (const { severity = 'warning', line, message } of await checkSceneTag(
      tag,
      raw,
      getDeckLanguage(options),
      createTextLookup(filepath),
    ))
      console.warn(formatProblem({ severity, file, line: start + line, message }))
  }
}

/** Reads the files and strips the props in a deck that was edited by hand. Those that Podium writes need neither. */
export async function transformSceneTags(context: MarkdownTransformContext): Promise<void> {
  const { s, slide } = context
  if (findSceneTags(slide.source.raw).length === 0) return
  rejectStrayQuotes(slide.source.raw, relative('.', slide.source.filepath), slide.source.start)

  const fileEdits = await listFileEdits(s.original, createTextLookup(slide.source.filepath))
  for (const { start, end, text } of fileEdits) s.overwrite(start, end, text)
  s.commit()
  for (const { start, end, text } of listPropEdits(s.original)) s.overwrite(start, end, text)

  // Podium's commands have reported them when they start Slidev.
  if (!process.env.PODIUM_WORKING_DIRECTORY) await logSceneProblems(context)
}
