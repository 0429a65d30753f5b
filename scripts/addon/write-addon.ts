import type { PackedScene } from '../../src/kubernetes/view/addon/scene-component.ts'
import type { AddonScene } from './pack-scenes.ts'
import { copyFile, mkdir, readFile, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { buildForProduction } from '../../src/build/production-build.ts'
import { projectRoot } from '../../src/build/run-command.ts'
import { createMessageCatalogsPlugin } from '../../src/slidev/node/message-catalogs-plugin.ts'
import { buildSceneCss, subsetSceneFont } from './build-scene-css.ts'
import { writeScenes } from './pack-scenes.ts'

const name = 'slidev-addon-podium'

/** Slidev registers every file in `components/`, so this must be the only one there. */
const SCENE_COMPONENT = `import { createSceneComponent } from '../lib/podiumScene.js'
import { scenes } from '../scenes/index.js'
import '../lib/scene.css'

export default createSceneComponent(scenes)
`

function createManifest({ version, license }: { version: string; license: string }) {
  return {
    name,
    version,
    type: 'module',
    description: 'How a Kubernetes cluster works, step by step, on a slide of any Slidev deck',
    license,
    keywords: ['slidev-addon', 'slidev', 'kubernetes', 'etcd', 'teaching'],
    engines: { slidev: '>=52.20.1' },
    files: ['components', 'lib', 'pictures', 'scenes'],
  }
}

/** Bundles the component and its Podium imports into one file. */
async function bundle(outDir: string): Promise<void> {
  await buildForProduction({
    root: projectRoot,
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    plugins: [createMessageCatalogsPlugin()],
    build: {
      outDir,
      emptyOutDir: true,
      minify: false,
      target: 'es2022',
      lib: { entry: 'src/kubernetes/view/addon/scene-component.ts', formats: ['es'], fileName: () => 'podiumScene.js' },
      rolldownOptions: { external: ['vue', '@slidev/client'] },
    },
  })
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
  await bundle(join(folder, 'lib'))
  await writeScenes(join(folder, 'scenes'), scenes)
  await write('components/Scene.js', SCENE_COMPONENT)
  await write('lib/scene.css', await buildSceneCss())
  await write('lib/inter.woff2', await subsetSceneFont(scenes.map(({ packed }) => JSON.stringify(packed))))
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
    join(projectRoot, 'node_modules/@fontsource-variable/inter/LICENSE'),
    join(folder, 'lib/inter.LICENSE'),
  )
}
