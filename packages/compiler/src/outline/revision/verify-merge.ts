import type { TextLookup } from '../../model/compile-options.ts'
import type { Draft } from './draft.ts'
import { ArticleError } from '../../model/diagnostics.ts'
import { isKept } from './draft.ts'
import { formatDraft, formatPublicDraft } from './format-draft.ts'
import { readContents } from './read-contents.ts'
import { hasNewScript } from './section-scripts.ts'
import { isRedrawn, isShared, needsNewBlock, restorePrivateParts } from './shared-drawings.ts'

function isSubset(items: string[], ...lists: (string[] | undefined)[]): boolean {
  const allowed = new Set(lists.flat())
  return items.every(item => allowed.has(item))
}

/**
 * Creates the test that a revision is safe to save. In the merged file, a kept section must parse as it did on disk, and
 * any other as it does in the public version, which has no private text and reads no file.
 */
export function createMergeVerifier(original: Draft, findText: TextLookup): (draft: Draft) => boolean {
  const author = original.author!
  const requests = new Set<string>()
  const before = readContents(formatDraft(original), (url, callbacks) => {
    requests.add(url)
    return findText(url, callbacks)
  })

  /** Only a correction to a shared part may reach what the model doesn't see. */
  function mayChange(name: string, draft: Draft): boolean {
    const hasParts = [original, draft].some(({ drawings }) => isShared(name, drawings))
    return !author.isReserved(name) || !isRedrawn(name, draft) || (hasParts && author.drawings.has(name))
  }

  function verify(draft: Draft): boolean {
    let hasNewRequest = false
    const shown = readContents(formatPublicDraft(draft))
    const after = readContents(formatDraft(draft), (url, callbacks) => {
      hasNewRequest ||= !requests.has(url)
      return hasNewRequest ? undefined : findText(url, callbacks)
    })

    const areSectionsIntact = after.sections.every(({ published, notes, script }, index) => {
      const section = draft.sections[index]
      const old = section?.origin && before.sections[author.sections.indexOf(section.origin)]
      const expected = shown.sections[index]!
      const keepsScript = old && !section.isDropped && !hasNewScript(section)
      if (script.join() !== (keepsScript ? old : expected).script.join()) return false

      if (old && isKept(section) && (!section.appended?.length || section.origin!.isPlaceholder))
        return published === old.published && notes.join() === old.notes.join()

      return published === expected.published && isSubset(notes, expected.notes, old?.notes)
    })

    const names = new Set([...before.drawings.keys(), ...after.drawings.keys(), ...draft.drawings.keys()])
    const areDrawingsIntact = [...names].every(name => {
      const source = draft.drawings.get(name)
      const saved = after.drawings.get(name)
      if (needsNewBlock(name, draft))
        return mayChange(name, draft) && saved === (restorePrivateParts(name, draft) ?? source)

      const isRemovable = source === undefined && author.drawings.has(name) && !author.isReserved(name)
      return isRemovable || saved === before.drawings.get(name)
    })

    const areFootnotesIntact = isSubset(after.footnotes, before.footnotes, shown.footnotes)
    const isClosed = Math.max(shown.unclosedComments, after.unclosedComments) <= before.unclosedComments
    return !hasNewRequest && isClosed && areSectionsIntact && areDrawingsIntact && areFootnotesIntact
  }

  return draft => {
    try {
      return verify(draft)
    } catch (error) {
      if (!(error instanceof ArticleError)) throw error
      return false
    }
  }
}
