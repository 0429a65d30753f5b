/** The one entry point for files that are dropped, chosen, pasted or served. */
import type { SaveTarget } from './article-state.ts'
import type { InputFile } from './worker/types.ts'
import { ArticleError, decodeText } from '#compiler/utils'
import { formatImportWarning } from '#formats/documents'
import { isArchive, isArticle, isOutline, needsImport } from '#formats/files'
import { article, isChanged, isOpen, recompile, saveTarget, setArticle, sourceArchive } from './article-state.ts'
import { storeFiles } from './asset-store.ts'
import { translate } from './i18n.ts'
import { deck } from './slidev-client.ts'
import { callWorker } from './worker/client.ts'

interface UnpackedFiles {
  files: InputFile[]
  unreadFiles: InputFile[]
  notices: string[]
}

const getFileName = ({ path }: InputFile) => path.slice(path.lastIndexOf('/') + 1)
const getDepth = ({ path }: InputFile) => path.split('/').length

/** @throws {Error} with a message for the user */
async function unpackAll(archives: InputFile[]): Promise<UnpackedFiles> {
  const files: InputFile[] = []
  const unreadFiles: InputFile[] = []
  const notices = new Set<string>()
  for (const file of archives) {
    const name = getFileName(file)
    const result = await callWorker('unpack', { file }).catch((cause: unknown) => {
      throw new Error(translate('unreadable', { name }), { cause })
    })
    if ('exceededLimit' in result) throw new Error(translate('too-large', { name, limit: result.exceededLimit / 1e6 }))
    files.push(...result.files)
    unreadFiles.push(...(result.unreadFiles ?? []))
    result.warnings.forEach(warning => notices.add(formatImportWarning(warning, name, translate)))
  }
  return { files, unreadFiles, notices: [...notices] }
}

/** Prefers the file that can be written back, then an outline, then the least nested, then the longest. */
function findArticle(files: InputFile[], target: SaveTarget | undefined): InputFile | undefined {
  const texts = files.filter(({ path }) => isArticle(path))
  return (
    texts.find(({ path }) => path === target?.name) ??
    texts.sort(
      (a, b) =>
        Number(isOutline(b.path)) - Number(isOutline(a.path)) ||
        getDepth(a) - getDepth(b) ||
        b.bytes.length - a.bytes.length,
    )[0]
  )
}

/** @throws {Error} with a message for the user */
function decodeFile(file: InputFile): string {
  const name = getFileName(file)
  try {
    return decodeText(file.bytes, name)
  } catch (error) {
    if (!(error instanceof ArticleError)) throw error
    throw new Error(translate('unknown-encoding', { name, line: error.line }), { cause: error })
  }
}

function confirmDiscard(other: string): boolean {
  // oxlint-disable-next-line no-alert -- it blocks typing, so the answer covers every edit
  return !isChanged.value || window.confirm(translate('confirm-discard', { name: article.name, other }))
}

/** Assets added to an article from a ZIP or a Word document are saved with it. */
function addToArchive(assets: InputFile[]): void {
  if (!sourceArchive.value) return
  const files = new Map([...sourceArchive.value.files, ...assets].map(file => [file.path, file]))
  sourceArchive.value = { ...sourceArchive.value, files: [...files.values()] }
}

/** The previous article's slides must not stay beside one that can't be compiled. */
async function compileOpenedArticle(): Promise<void> {
  await recompile()
  if (article.problem) deck.value = undefined
}

async function loadFiles(input: InputFile[], target: SaveTarget | undefined): Promise<boolean> {
  const plain = input.filter(({ path }) => !isArchive(path))
  const { files: unpacked, unreadFiles, notices } = await unpackAll(input.filter(({ path }) => isArchive(path)))
  const files = [...unpacked, ...plain]
  const found = findArticle(plain, target) ?? findArticle(unpacked, undefined)
  // An open outline that lacks its article takes the next one as its source.
  const isAwaited = article.problem?.code === 'source-not-found' && found && !isOutline(found.path)
  const source = isAwaited ? undefined : found
  const hasAssets = files.some(({ path }) => !needsImport(path))
  if (!source && !(isOpen.value && hasAssets)) throw new Error(translate('unsupported-format'))
  // Nothing is awaited from here on, so no edit can slip in after the confirmation.
  if (source) {
    const name = getFileName(source)
    const text = decodeFile(source)
    if (!confirmDiscard(name)) return false
    setArticle({ name, text })
    saveTarget.value = source.path === target?.name ? target : undefined
    const others = files.filter(file => file !== source)
    const needsArchive = unpacked.includes(source) && others.length + unreadFiles.length > 0
    sourceArchive.value = needsArchive ? { path: source.path, files: others, unreadFiles } : undefined
  } else {
    addToArchive(files)
  }
  article.notices = notices
  void callWorker('files', { files: storeFiles(files) })
  void (source ? compileOpenedArticle() : recompile())
  return true
}

/**
 * Opens the article among the files, with the others as its assets. Assets alone are added to the open article.
 * @param input may include ZIP archives and Word documents
 * @param target where the article is saved; without it, saving downloads a copy
 * @returns false if nothing changed, because of an error or because the user kept their unsaved edits
 */
export async function openFiles(input: InputFile[], target?: SaveTarget): Promise<boolean> {
  try {
    return await loadFiles(input, target)
  } catch (error) {
    article.problem = { message: (error as Error).message }
    return false
  }
}
