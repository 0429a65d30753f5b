/** Other ways to install a tarball. tests/package/install.test.ts has the usual one. */
import { cp, mkdir, readdir, writeFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { projectRoot } from '#base/paths'
import { BUDGETS } from '../budgets.ts'
import { environment, execOptions, installGlobally, run, usePackageFolder } from '../package/run-npm.ts'
import {
  testBuild,
  testExport,
  testLibrary,
  testPackageContents,
  testPresent,
  useInstallation,
} from '../package/test-installation.ts'
import { FIXTURES, readText } from '../talk/create-clone.ts'

const { folder, getTarball } = usePackageFolder()

describe('installed globally from a tarball', () => {
  const installation = useInstallation(join(folder, 'everywhere'), async directory =>
    installGlobally(directory, await getTarball()),
  )

  testExport(installation)
  testBuild(installation)
  testPresent(installation)
  testPackageContents(installation)
})

describe('installed by pnpm from a tarball', () => {
  const installation = useInstallation(join(folder, 'pnpm'), async directory => {
    await run('npx', ['--yes', 'pnpm@10', 'add', await getTarball()], { cwd: directory, ...execOptions })
    return ['npx', '--yes', 'pnpm@10', 'exec', 'podium']
  })

  testExport(installation)
  testBuild(installation)
  testPresent(installation)
  testPackageContents(installation)
  testLibrary(installation)
})

/** Its package.json and workflow are as `podium init` wrote them. Its lockfile is cut down to five packages. */
it('updates a project of 0.9.0 as the guide says, and runs its workflow', async () => {
  const directory = join(folder, 'garden')
  const options = { cwd: directory, ...execOptions }
  const vendored = `./vendor/${basename(await getTarball())}`
  await cp(join(FIXTURES, '0.9.0/project'), directory, { recursive: true })
  await cp(await getTarball(), join(directory, vendored))

  await run('npm', ['install', '--save-dev', vendored], options)
  await run('npm', ['ci', '--dry-run'], options)
  await run('npm', ['run', 'check', '--', '--strict'], options)

  const { steps } = parse(readText(directory, '.github/workflows/pages.yml')).jobs.build
  const build = steps.find((step: { run?: string }) => step.run?.includes('podium build'))
  await run('sh', ['-c', build.run], { ...options, env: { ...environment, SITE_URL: 'https://example.org/garden' } })
  expect(await readdir(join(directory, 'dist'), { recursive: true })).toEqual(
    expect.arrayContaining(['index.html', 'soil/index.html', 'soil/slides.pdf', 'pods/index.html']),
  )

  // The project's AGENTS.md names these.
  expect(await readdir(join(directory, 'node_modules/podium-slides'), { recursive: true })).toEqual(
    expect.arrayContaining(['skills/podium/SKILL.md', 'docs/guide/kubernetes-talk.md']),
  )
})

it('packs the cluster as a small package that runs on its own', async () => {
  const { stdout } = await run('npm', ['run', 'pack:cluster'], { cwd: projectRoot, ...execOptions })
  const [, tarball, megabytes] = /(dist\/\S+\.tgz) +([\d.]+) MB/.exec(stdout)!
  expect(Number(megabytes) * 1000).toBeLessThan(BUDGETS.clusterPackage)
  const directory = join(folder, 'cluster')
  await mkdir(directory)
  await writeFile(join(directory, 'package.json'), '{ "private": true }')
  await run('npm', ['install', join(projectRoot, tarball!)], { cwd: directory, ...execOptions })
  const program = `
    import { startCluster } from 'podium-cluster'
    const cluster = startCluster({ nodes: 2 })
    await cluster.kubectl('create deployment web --image=nginx --replicas=3')
    await cluster.kubectl('rollout status deployment/web')
    console.log(cluster.list('pods').length)`
  const output = await run('node', ['--input-type=module', '-e', program], { cwd: directory, ...execOptions })
  expect(output.stdout).toBe('3\n')
})
