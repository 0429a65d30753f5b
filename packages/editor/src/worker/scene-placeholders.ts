import type { Illustration, IllustrationRequest, SceneScript } from '#compiler'
import { SCENE_BLOCK } from '#compiler'
import { listInputPaths } from '#formats/files'

const MAX_LINES = 6

/** What identifies a scene to its author: a block's commands, a recording's file, or a built-in scene's name. */
function listLines({ scene = '', input }: IllustrationRequest['config']): string[] {
  if (scene !== SCENE_BLOCK) return [scene === 'cluster-story' ? ((input as { file?: string })?.file ?? scene) : scene]
  const lines = (input as unknown as SceneScript).commands.map(({ text }) => `$ ${text.split('\n')[0]}`)
  return lines.length > MAX_LINES ? [...lines.slice(0, MAX_LINES - 1), '…'] : lines
}

function reportPaths({ config, line }: IllustrationRequest): Illustration['diagnostics'] {
  return listInputPaths(config.input).map(({ field, path }) => ({
    line,
    code: 'illustration',
    isNotice: true,
    message: `${field}: the editor can't read ${path}, because paths are read at build time. Use "podium present" to play the scene`,
  }))
}

/** The editor has no simulator, so each scene gets a placeholder on the slide that it will have. */
export function createScenePlaceholders(requests: readonly IllustrationRequest[]): Map<string, Illustration> {
  const scenes = requests.filter(({ config }) => config.scene !== undefined)
  return new Map(
    scenes.map(request => {
      const { key, config } = request
      const lines = JSON.stringify(listLines(config)).replace(/[<>&'`$]/g, char => `&#${char.charCodeAt(0)};`)
      return [
        key,
        { markup: `<Scene :lines='${lines}' />`, wide: true, speaks: true, diagnostics: reportPaths(request) },
      ]
    }),
  )
}
