import process from 'node:process'
import { UserError } from '#base/errors'
import { deckArgs, defineSubcommand } from '#cli/commands'
import { logSummary } from '#cli/log'
import { resolveLanguage } from '#client/messages'
import { readBuiltInExercises } from '../vite/exercises.ts'
import { readExercises } from './exercises/read.ts'
import { verifyExercises } from './exercises/verify.ts'

export default defineSubcommand({
  name: 'exercises',
  examples: [['podium exercises lab.md', 'Check that every exercise in lab.md can be solved']],
  args: {
    article: {
      ...deckArgs.article,
      description: 'Path of an article with "exercise" code blocks (default: the built-in exercises)',
    },
    lang: { type: 'string', valueHint: 'code', description: 'Language of the built-in exercises' },
  },
  async run({ article, lang = 'en' }) {
    const tasks = article === undefined ? readBuiltInExercises(resolveLanguage(lang)) : await readExercises(article)
    if (tasks.length === 0) {
      throw new UserError(`${article}: no exercises found. Add an \`\`\`exercise code block with "goal" and "solved"`)
    }
    let failures = 0
    await verifyExercises(tasks, ({ task, line, seconds, problem }) => {
      const location = article === undefined ? task!.id : `${article}:${line}`
      if (problem === undefined)
        return logSummary(`${location}: "${task!.title || task!.goal}" is solved after ${seconds} s`)
      failures += 1
      console.error(`${location}: error: ${problem}`)
    })
    process.exitCode = failures > 0 ? 1 : 0
  },
})
