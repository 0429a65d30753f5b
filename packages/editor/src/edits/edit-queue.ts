/** Runs edits one after the other, because a click often comes while the previous edit is still being checked. */
import type { EditorDeck } from '../worker/types.ts'
import type { ArticleEdit } from './actions.ts'
import {
  article,
  compileInWorker,
  getCurrentDeck,
  queuedEditCount,
  setArticleText,
  submitDraft,
  undo,
} from '../article-state.ts'
import { translate } from '../i18n.ts'

/** Creates an edit for the deck as it is when its turn comes. Returns undefined if its target is gone. */
export type EditFactory = (current: EditorDeck) => ArticleEdit | undefined

let lastTask: Promise<unknown> = Promise.resolve()

function enqueue(task: () => unknown): Promise<unknown> {
  queuedEditCount.value++
  const result = lastTask.then(task).finally(() => queuedEditCount.value--)
  // The caller gets the failure. It must not stop later edits, or saving.
  lastTask = Promise.allSettled([result])
  return result
}

/** Compiles the edited text and checks that the edit has its intended effect. */
export async function canApplyEdit({ text, verify }: ArticleEdit, before: EditorDeck): Promise<boolean> {
  const after = await compileInWorker(text).catch(() => undefined)
  return after !== undefined && verify(before, after)
}

async function runEdit(createEdit: EditFactory, name: string): Promise<void> {
  const current = await getCurrentDeck()
  if (article.name !== name) return

  const edit = current && createEdit(current)
  if (!edit) {
    article.refusal = translate(current ? 'edit-outdated' : 'edit-rejected')
    return
  }

  const isValid = await canApplyEdit(edit, current)
  // The user may have typed during the check.
  if (article.text !== current.source) return runEdit(createEdit, name)

  // The refusal of the previous edit stays, because the user hasn't had time to read it.
  const { refusal } = article
  if (isValid) setArticleText(edit.text)
  article.refusal = isValid ? refusal : translate(edit.refusal ?? 'edit-rejected')
}

/** Applies an edit if it has the intended effect on the deck. Otherwise reports that and changes nothing. */
export async function applyEdit(createEdit: EditFactory): Promise<void> {
  const { name } = article
  article.refusal = undefined
  await enqueue(() => runEdit(createEdit, name))
}

export async function undoLastEdit(): Promise<void> {
  await enqueue(undo)
}

/** Waits until the article has every edit, including a title that is still being typed. */
export async function finishEdits(): Promise<void> {
  submitDraft.value?.()
  await lastTask
}
