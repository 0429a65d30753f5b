import { CommandError } from '#live/records'
import { SceneInputError } from '#scenes/input'

const RE_FAILURE_ADVICE = /\. To show the failure, .*/
const RE_LISTED_COMMAND = /^(?:setup|writes|commands)\[/

/** Reports the recorder's error as one in the input at `path`. */
export async function blameCommand<T>(path: string, run: () => Promise<T>): Promise<T> {
  try {
    return await run()
  } catch (error) {
    if (!(error instanceof CommandError)) throw error

    // Only a listed command can be marked as failing.
    const message = RE_LISTED_COMMAND.test(path) ? error.message : error.message.replace(RE_FAILURE_ADVICE, '')
    throw new SceneInputError(`${path}: ${message}`)
  }
}
