import type { Language } from '../../locales/translate.ts'
import { logSummary } from '../../build/log.ts'
import { defineSubcommand } from '../../cli/define-subcommand.ts'
import { languages } from '../../locales/translate.ts'
import { listSceneNames } from '../scenes/find-scene-files.ts'
import { getSceneCaptions } from '../scenes/presenter-cues.ts'

export default defineSubcommand({
  name: 'scenes',
  description: 'List the animated Kubernetes scenes that an article can use',
  examples: [['podium scenes --lang fr', 'List each scene with its first caption, in French']],
  args: {
    lang: { type: 'string', valueHint: 'code', description: `Language of the captions: ${languages.join(' or ')}` },
  },
  async run({ lang }) {
    const language: Language = languages.find(known => known === lang) ?? 'en'
    for (const name of listSceneNames())
      console.log(`${name}\n  ${(await getSceneCaptions(name, undefined, language))[0]}`)
    logSummary('\nTo use one in an article, write: <!-- slide: scene NAME -->')
  },
})
