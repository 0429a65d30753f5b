import { UserError } from '#base/errors'
import { OUTLINE_SUFFIX } from '#compiler/outline'
import { parseLanguage, parseMinutes } from '../deck/parse-options.ts'
import { resolveArticle } from '../deck/project-config.ts'
import { deckArgs, defineSubcommand } from '../define-subcommand.ts'
import { MAX_ATTACHMENTS } from '../outline/attachments/limits.ts'
import { createOutline } from '../outline/create-outline.ts'
import { readOutlineFile } from '../outline/load-original.ts'
import { reviseOutline } from '../outline/revise-outline.ts'
import { DEFAULT_PICTURE_ROUNDS, MAX_PICTURE_ROUNDS } from '../outline/round-limits.ts'
import { parseIntegerOption } from '../parse-option-values.ts'

const DEFAULT_TIMEOUT = '600'
const MAX_TIMEOUT = 86_400

interface ModelArguments {
  'with'?: string
  'ask'?: string
  'attach'?: string
  'max-images'?: string
  'rounds'?: string
  'prompt'?: boolean
}

function checkArguments(args: ModelArguments): void {
  const { 'with': command, ask, attach, prompt, 'max-images': maxImages, rounds } = args
  if (command?.trim() === '') throw new UserError('--with needs a command, such as --with "llm -m MODEL"')
  if (command && prompt) throw new UserError("--with and --prompt can't be combined. Choose one")
  if (ask?.trim() === '') throw new UserError('--ask needs a request, such as --ask "For beginners"')
  if (ask && !command && !prompt) throw new UserError('--ask needs a model. Add --with "llm -m MODEL", or --prompt')
  if (attach?.includes('{}') === false)
    throw new UserError('--attach needs {} in place of an image\'s path, as in --attach "-a {}"')
  if (attach && !command) throw new UserError('--attach needs a command. Add --with "llm -m MODEL"')
  if (maxImages && !attach) throw new UserError('--max-images needs images. Add --attach "-a {}"')
  if (rounds && !attach) throw new UserError('--rounds needs images. Add --attach "-a {}"')
}

export default defineSubcommand({
  name: 'outline',
  notes: [
    'Every command accepts the outline in place of the article. An existing outline is replaced only if you revise it, after a backup. Otherwise the command stops.',
    "`--with` runs your command in a shell, with the prompt and the article's public text as its standard input. " +
      'Podium checks the answer, and asks for up to two repairs.',
  ],
  examples: [
    ['podium outline post.md --minutes 10 --with "llm -m MODEL"', 'Have your model write post.outline.md'],
    ['podium outline post.md --with "llm -m MODEL" --attach "-a {}"', 'Let it see the figures and its slides'],
    ['podium outline post.outline.md --with "llm -m MODEL" --ask "No code"', 'Revise the outline'],
    ['podium outline post.md --minutes 10 --prompt', 'Print a prompt for any chat model'],
    ['podium outline post.md --minutes 10', 'Write post.outline.md, for you to rewrite'],
  ],
  args: {
    'article': { type: 'positional', required: true, description: 'Path of the article, or of an outline to revise' },
    'minutes': { type: 'string', valueHint: 'number', description: 'Length of the talk (default for a model: 10)' },
    'with': { type: 'string', valueHint: 'command', description: 'Command that reads a prompt and prints the answer' },
    'ask': {
      type: 'string',
      valueHint: 'text',
      allowsDash: true,
      description: 'Your wishes for a new outline, or the change to make to an existing one',
    },
    'attach': {
      type: 'string',
      valueHint: 'template',
      allowsDash: true,
      description: 'Show figures and slides to the model: its argument for one image, with {} for the path',
    },
    'max-images': {
      type: 'string',
      valueHint: 'number',
      description: `Most images that --attach adds to one call, from 1 to ${MAX_ATTACHMENTS} (default: ${MAX_ATTACHMENTS})`,
    },
    'rounds': {
      type: 'string',
      valueHint: 'number',
      description: `Most rounds in which --attach shows the model its slides, from 0 to ${MAX_PICTURE_ROUNDS} (default: ${DEFAULT_PICTURE_ROUNDS.newOutline}, or ${DEFAULT_PICTURE_ROUNDS.revision} for a revision)`,
    },
    'timeout': {
      type: 'string',
      valueHint: 'seconds',
      description: `Time limit for each call of that command (default: ${DEFAULT_TIMEOUT})`,
    },
    'allow-leaks': deckArgs['allow-leaks'],
    'prompt': { type: 'boolean', description: 'Print a prompt instead of writing a file' },
    'download-images': deckArgs['download-images'],
    'output': {
      type: 'string',
      alias: 'o',
      valueHint: 'file',
      description: `Path of the outline (default: NAME${OUTLINE_SUFFIX} next to the article, or the one to revise)`,
    },
    'lang': {
      type: 'string',
      valueHint: 'code',
      description: "Language of an article that doesn't declare one, such as fr",
    },
  },
  async run(args) {
    const timeout = parseIntegerOption('timeout', args.timeout ?? DEFAULT_TIMEOUT, 1, MAX_TIMEOUT)
    const maxImages = parseIntegerOption('max-images', args['max-images'] ?? `${MAX_ATTACHMENTS}`, 1, MAX_ATTACHMENTS)
    const rounds =
      args.rounds === undefined ? undefined : parseIntegerOption('rounds', args.rounds, 0, MAX_PICTURE_ROUNDS)
    checkArguments(args)

    const options = {
      output: args.output,
      minutes: parseMinutes(args.minutes),
      language: parseLanguage(args.lang),
      request: args.ask,
      command: args.with ? { command: args.with, attach: args.attach, maxImages, rounds, timeout } : undefined,
      printsPrompt: args.prompt,
      allowsLeaks: args['allow-leaks'],
      downloadsImages: args['download-images'],
    }
    const source = await resolveArticle(args.article)
    const file = await readOutlineFile(source)
    await (file ? reviseOutline(file, source, options) : createOutline(source, options))
  },
})
