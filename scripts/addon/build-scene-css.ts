import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { projectRoot } from '../../packages/cli/src/log/run-command.ts'
import { readColourTokens } from '../../packages/cli/src/reading-view/scene-svg.ts'
import { SCENE_FONTS } from './copy-fonts.ts'

/** The colour variables are scoped to the scene, so they don't leak into the deck. */
export async function buildSceneCss(): Promise<string> {
  const [view, scene] = await Promise.all(
    ['packages/scenes/src/player/cluster-view.css', 'packages/kubernetes/src/addon/scene.css'].map(file =>
      readFile(join(projectRoot, file), 'utf8'),
    ),
  )
  const { light, dark } = await readColourTokens()
  const { sans, mono } = SCENE_FONTS
  const fonts = `--font-sans: '${sans.family}', system-ui, sans-serif; --font-mono: '${mono.family}', monospace;`

  // Labels need an opaque background to hide lines, so it matches Slidev's default slide background.
  return `.podium-scene { ${light} --paper: #ffffff; ${fonts} }
html.dark .podium-scene { ${dark} --paper: #121212; }
${scene}${view}`
}
