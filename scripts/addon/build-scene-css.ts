import type { Buffer } from 'node:buffer'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import subsetFont from 'subset-font'
import { readColourTokens } from '../../src/build/reading-view/scene-svg.ts'
import { projectRoot } from '../../src/build/run-command.ts'
import { collectCodePoints } from '../../src/slidev/node/subset-fonts.ts'

/** A separate name, so that it doesn't override a deck's own Inter. */
const FONT_FAMILY = 'Podium Inter'

/** The colour variables are scoped to the scene, so they don't leak into the deck. */
export async function buildSceneCss(): Promise<string> {
  const [view, scene] = await Promise.all(
    ['src/kubernetes/view/cluster-view.css', 'src/kubernetes/view/addon/scene.css'].map(file =>
      readFile(join(projectRoot, file), 'utf8'),
    ),
  )
  const { light, dark } = await readColourTokens()
  // Labels need an opaque background to hide lines, so it matches Slidev's default slide background.
  return `@font-face { font-family: '${FONT_FAMILY}'; font-weight: 400 720; font-display: swap; src: url('./inter.woff2') format('woff2'); }
.podium-scene { ${light} --paper: #ffffff; --font-sans: '${FONT_FAMILY}', system-ui, sans-serif; }
html.dark .podium-scene { ${dark} --paper: #121212; }
${scene}${view}`
}

/** Subsets Inter, the font in which the scenes were measured, to the texts. */
export async function subsetSceneFont(texts: string[]): Promise<Buffer> {
  const source = await readFile(
    join(projectRoot, 'node_modules/@fontsource-variable/inter/files/inter-latin-opsz-normal.woff2'),
  )
  return subsetFont(source, String.fromCodePoint(...collectCodePoints(texts)), {
    targetFormat: 'woff2',
    keepFeatures: ['ccmp', 'kern', 'tnum', 'calt'],
    variationAxes: { wght: { min: 400, max: 720 } },
  })
}
