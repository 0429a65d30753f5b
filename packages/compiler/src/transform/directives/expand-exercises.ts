import type { Code, Heading, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { PositionedDirective } from '../../model/directive.ts'
import type { Exercise } from '../../model/exercise-schema.ts'
import GithubSlugger from 'github-slugger'
import { ExerciseError, hasExerciseField, parseExercise } from '../../model/exercise-schema.ts'
import { repeatHeading } from '../../model/headings.ts'
import { getStartLine, setPosition } from '../../model/nodes.ts'
import { parseMarkdown } from '../../parse/markdown/parse.ts'
import { addDirectives, hasEndBetween } from './add-directives.ts'

/** An `exercise` code block, with the parsed exercise or its problem. */
export interface ExerciseBlock {
  node: Code
  /** The file line of the block, or of the problem. */
  line: number
  task?: Exercise
  problem?: string
}

/** Articles also use `exercise` for other code, so the block needs one of our fields. */
function isExerciseBlock(node: RootContent): node is Code {
  return node.type === 'code' && /^exercise$/i.test(node.lang ?? '') && hasExerciseField(node.value)
}

/** Finds an article's exercises. Each gets a unique URL id from its `id`, title or goal. */
export function findExercises(article: Article): ExerciseBlock[] {
  const slugger = new GithubSlugger()
  return article.tree.children
    .filter(isExerciseBlock)
    .filter(({ data }) => !data?.private)
    .map(node => {
      const line = getStartLine(node, article)
      try {
        const task = parseExercise(node.value)
        return {
          node,
          line,
          task: { ...task, id: slugger.slug(task.id || task.title || task.goal) || slugger.slug('task') },
        }
      } catch (error) {
        if (!(error instanceof ExerciseError)) throw error
        return { node, line: line + error.line, problem: `exercise: ${error.message}` }
      }
    })
}

/**
 * Replaces each exercise with a heading and a directive, so that it gets its own slide and reading passage. The story
 * and goal are public; the solution goes to the speaker notes. An invalid exercise stays code, with a warning.
 */
export function expandExercises(article: Article): Article {
  const fences = new Map(findExercises(article).map(fence => [fence.node as RootContent, fence]))
  if (fences.size === 0) return article
  const directives: PositionedDirective[] = []
  const speakerNotes = [...article.speakerNotes]
  let parentHeading: Heading | undefined
  let isAfterExercise = false
  const children = article.tree.children.flatMap((block, at, blocks): RootContent[] => {
    const fence = fences.get(block)
    if (fence?.task) {
      const { task, line } = fence
      const { title, goal, story, solution } = task
      directives.push({ config: { task }, line, offset: block.position?.start.offset ?? 0, code: fence.node.value })
      isAfterExercise = true
      const description = [story, title ? `**${goal}**` : ''].filter(Boolean).join('\n\n')
      if (solution.length > 0)
        speakerNotes.push({ type: 'code', lang: 'sh', value: solution.join('\n'), position: block.position })
      const heading: Heading = {
        type: 'heading',
        depth: Math.min(6, (parentHeading?.depth ?? 1) + 1) as Heading['depth'],
        children: [{ type: 'text', value: title || goal }],
        data: { isActivity: true },
        position: block.position,
      }
      return [heading, ...setPosition(parseMarkdown(description).children, block.position)]
    }
    if (fence?.problem) article.report.warn(fence.line, fence.problem, 'invalid-exercise')
    if (block.type === 'heading') {
      parentHeading = block
      isAfterExercise = false
    }
    isAfterExercise &&= !hasEndBetween(blocks[at - 1], block, article)
    // Repeat the parent heading so that the following content isn't part of the exercise.
    const repeatedHeading =
      isAfterExercise && parentHeading && block.type !== 'html' ? [repeatHeading(parentHeading, block)] : []
    isAfterExercise &&= block.type === 'html'
    return [...repeatedHeading, block]
  })

  return addDirectives({ ...article, speakerNotes, tree: { ...article.tree, children } }, directives)
}
