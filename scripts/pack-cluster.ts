/** Builds the simulator as a standalone npm package: dist/podium-cluster-VERSION.tgz. */
import { execFileSync } from 'node:child_process'
import { copyFile, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import process from 'node:process'
import { build } from 'vite'
import { projectRoot } from '#base/paths'
import { runAndReport } from '../packages/cli/src/log/run-command.ts'
import { writeOutputFolder } from '../packages/cli/src/safe-write/folder.ts'

const source = join(projectRoot, 'packages/cluster')

async function readManifest(folder: string): Promise<{ dependencies: Record<string, string> }> {
  return JSON.parse(await readFile(join(folder, 'package.json'), 'utf8'))
}

/** Bundles the public API, and returns the names of the packages that it imports. */
async function bundle(outDir: string): Promise<Set<string>> {
  const imported = new Set<string>()
  function isExternal(id: string): boolean {
    const name = /^(?:@[\w-]+\/)?[a-z][\w-]*(?=\/|$)/.exec(id)?.[0]
    if (name) imported.add(name)
    return name !== undefined
  }
  await build({
    configFile: false,
    root: source,
    logLevel: 'warn',
    build: {
      outDir,
      emptyOutDir: false,
      minify: false,
      lib: { entry: join(source, 'index.ts'), formats: ['es'], fileName: 'index' },
      rolldownOptions: { external: isExternal },
    },
  })
  return imported
}

async function writePackage(folder: string): Promise<void> {
  const imported = await bundle(folder)
  const { dependencies, ...fields } = await readManifest(source)
  const manifest = {
    ...fields,
    private: undefined,
    devDependencies: undefined,
    engines: { node: '>=26' },
    exports: { '.': { types: './index.d.ts', default: './index.js' } },
    files: ['*.js', '*.d.ts', '*.LICENSE'],
    dependencies: Object.fromEntries([...imported].sort().map(name => [name, dependencies[name]])),
  }
  await writeFile(join(folder, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`)
  const readme = await readFile(join(source, 'README.md'), 'utf8')
  await writeFile(join(folder, 'README.md'), readme.replace("'podium-slides/cluster'", "'podium-cluster'"))
  await copyFile(join(source, 'src/public.d.ts'), join(folder, 'index.d.ts'))
  await copyFile(join(source, 'src/descriptions.LICENSE'), join(folder, 'descriptions.LICENSE'))
  await copyFile(join(projectRoot, 'LICENSE'), join(folder, 'LICENSE'))
}

await runAndReport(async () => {
  const folder = join(projectRoot, 'dist/cluster')
  await writeOutputFolder({ path: folder }, writePackage)
  const output = execFileSync('npm', ['pack', '--json', '--pack-destination', '..'], {
    cwd: folder,
    encoding: 'utf8',
    shell: process.platform === 'win32',
  })
  const [{ filename, unpackedSize }] = JSON.parse(output)
  console.log(`dist/${filename}  ${(unpackedSize / 1e6).toFixed(1)} MB unpacked`)
})
