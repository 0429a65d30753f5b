/** Restores a slide's earlier version if the new one is broken or abridged, or a repair has added problems. */
import type { CheckedDraft, Regression } from './check-answer.ts'
import type { OutlineTarget } from './outline-target.ts'
import {
  describeOmission,
  findVersion,
  getStatus,
  hasNewScript,
  isUnchangedIn,
  restoreSections,
} from '#compiler/outline'
import { checkDraft } from './check-answer.ts'
import { exposesPrivateParts } from './exposes-private-parts.ts'
import { isWorse, weighSections } from './weigh-problems.ts'

function listArticleLines({ article }: OutlineTarget): Set<string> {
  return new Set(article.cited.blocks.flatMap(({ fullText }) => fullText.split('\n').map(line => line.trim())))
}

/**
 * Lists the slides that are worse than in an earlier draft. A change that the author has asked for (`isRequested`)
 * is worth a warning, so it counts only if it is broken or abridged.
 */
export function findRegressions(
  checked: CheckedDraft,
  earlier: CheckedDraft,
  target: OutlineTarget,
  isRequested: boolean,
): Regression[] {
  if (!checked.saved.compiled || !earlier.saved.compiled) return []

  const { draft } = checked
  const weights = weighSections(checked)
  const earlierWeights = weighSections(earlier)
  const articleLines = listArticleLines(target)

  return draft.sections.flatMap((section, index): Regression | [] => {
    const version = findVersion(section, earlier.draft)
    if (!version || section.isDropped) return []
    if (isUnchangedIn(section, draft, earlier.draft) && section.script === version.script) return []

    const weight = weights[index]!
    const before = earlierWeights[earlier.draft.sections.indexOf(version)]!
    const defect = before.defects.length === 0 ? weight.defects[0] : undefined
    const reason = describeOmission(section, draft, earlier.draft, articleLines) ?? defect
    if (reason) return { index, reason, isBroken: true }

    const isFirstChange = isRequested && getStatus(version, earlier.draft) === 'kept' && !hasNewScript(version)
    return isWorse(weight, before) && !isFirstChange ? { index, reason: 'has worse problems', isBroken: false } : []
  })
}

/** Gives the slides that got worse their earlier version. Returns undefined if that isn't safe to save. */
export async function undoRegressions(
  checked: CheckedDraft,
  earlier: CheckedDraft,
  target: OutlineTarget,
): Promise<CheckedDraft | undefined> {
  const { draft, regressions } = checked
  if (regressions.length === 0) return checked

  const worse = regressions.map(({ index }) => draft.sections[index]!)
  const restored = restoreSections(draft, worse, earlier.draft)
  if (target.original && !target.original.verifyMerge(restored)) return undefined

  const { shown, saved, numbers } = await checkDraft(restored, target)
  const undone = { ...checked, draft: restored, shown, saved, numbers }
  return saved.compiled && !exposesPrivateParts(undone, target) ? undone : undefined
}
