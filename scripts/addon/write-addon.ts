import type { PackedScene } from '../../packages/kubernetes/src/addon/load-addon-scene.ts'
import type { AddonScene } from './pack-scenes.ts'
import { copyFile, mkdir, readFile, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { projectRoot } from '../../packages/cli/src/log/run-command.ts'
import { SCENE_TAGS } from '../../packages/components/src/scene-tags.ts'
import { buildSceneCss } from './build-scene-css.ts'
import { bundleComponents } from './bundle-components.ts'
import { copyFonts } from './copy-fonts.ts'
import { writeScenes } from './pack-scenes.ts'
import { SLIDEV_RANGE } from './slidev-range.ts'

const name = 'slidev-addon-podium'

/** Slidev registers every file in `components/`, so everything else is in `lib/`. */
const SCENE_COMPONENT = `import { createSceneComponent } from '../lib/podiumScene.js'
import { scenes } from '../scenes/index.js'
import '../lib/scene.css'

export default createSceneComponent(scenes)
`

function createManifest({
  version,
  license,
  engines,
}: {
  version: string
  license: string
  engines: { node: string }
}) {
  return {
    name,
    version,
    type: 'module',
    description: 'How a Kubernetes cluster works, step by step, on a slide of any Slidev deck',
    license,
    keywords: ['slidev-addon', 'slidev', 'kubernetes', 'etcd', 'teaching'],
    engines: { node: engines.node, slidev: SLIDEV_RANGE },
    files: ['components', 'lib', 'pictures', 'scenes'],
  }
}

const describeLength = ({ captions, answer }: PackedScene) =>
  answer ? 'The next click answers.' : `${captions.length} steps.`

function renderReadme(template: string, scenes: readonly AddonScene[], file: string): string {
  const list = scenes.map(
    ({ name, packed }) =>
      `### ${name}\n\n${packed.en!.captions[0]} ${describeLength(packed.en!)}\n\n![${name}](pictures/${name}.png)`,
  )
  return template.replace('PACKAGE', file).replace('SCENES', () => list.join('\n\n'))
}

/** Writes the scene addon into a folder, except for its README's images. */
export async function writeAddon(folder: string, scenes: readonly AddonScene[]): Promise<void> {
  const packageJson = JSON.parse(await readFile(join(projectRoot, 'package.json'), 'utf8'))
  const write = async (path: string, content: string | Uint8Array) => {
    await mkdir(dirname(join(folder, path)), { recursive: true })
    await writeFile(join(folder, path), content)
  }
  await bundleComponents(join(folder, 'lib'))
  await writeScenes(join(folder, 'scenes'), scenes)
  await write('components/Scene.js', SCENE_COMPONENT)
  for (const tag of Object.keys(SCENE_TAGS))
    await write(`components/${tag}.js`, `export { default } from '../lib/${tag}.js'\n`)
  await write('lib/scene.css', (await copyFonts(join(folder, 'lib'))) + (await buildSceneCss()))
  await write('package.json', `${JSON.stringify(createManifest(packageJson), null, 2)}\n`)
  await write(
    'README.md',
    renderReadme(
      await readFile(new URL('README.md', import.meta.url), 'utf8'),
      scenes,
      `${name}-${packageJson.version}.tgz`,
    ),
  )
  await copyFile(join(projectRoot, 'LICENSE'), join(folder, 'LICENSE'))
  await copyFile(
    join(projectRoot, 'packages/cluster/src/descriptions.LICENSE'),
    join(folder, 'lib/descriptions.LICENSE'),
  )
}
