import { join } from 'node:path'
import { expect, it } from 'vitest'
import { formatLockfile } from '../src/init/format-lockfile.ts'
import { selectRuntimePackages } from '../src/init/locked-packages.ts'
import { findRemoteSource } from '../src/init/podium-dependency.ts'
import { createProject } from './run-podium.ts'

it('keeps the packages that run on any platform, with their flags and without URLs', () => {
  const app = {
    dependencies: { nested: '2' },
    optionalDependencies: { native: '1' },
    peerDependencies: { host: '1', browser: '1' },
    peerDependenciesMeta: { browser: { optional: true } },
  }
  const native = { os: ['linux'], cpu: ['arm64'], libc: ['musl'], optional: true }
  const selected = selectRuntimePackages({
    '': { dependencies: { app: '1' }, devDependencies: { browser: '1', host: '1', nested: '1' } },
    'node_modules/app': { ...app, resolved: 'https://mirror.example/app.tgz' },
    'node_modules/app/node_modules/nested': { version: '2' },
    'node_modules/browser': { devOptional: true },
    'node_modules/host': { version: '1' },
    'node_modules/native': native,
    'node_modules/nested': { version: '1', dev: true },
    'node_modules/workspace': { resolved: 'packages/workspace', link: true },
    'packages/workspace': { version: '1' },
  })
  expect(selected).toEqual({
    '': { dependencies: { app: '1' } },
    'node_modules/app': app,
    'node_modules/app/node_modules/nested': { version: '2' },
    'node_modules/host': { version: '1', peer: true },
    'node_modules/native': native,
  })
})

const COMMIT_URL = `git+ssh://git@example.org/podium.git#${'a'.repeat(40)}`
const TARBALL = { resolved: 'https://example.org/podium.tgz', integrity: 'sha512-a' }

it.each([
  ['git+ssh://git@example.org/podium.git#v1', { resolved: COMMIT_URL }, { resolved: COMMIT_URL }],
  [TARBALL.resolved, TARBALL, TARBALL],
  ['^0.8.0', TARBALL, { integrity: TARBALL.integrity }],
  [TARBALL.resolved, { resolved: 'https://token@example.org/podium.tgz' }, undefined],
  ['github:acme/podium', undefined, undefined],
])('locks Podium from %s, which npm recorded as %j', async (specifier, recorded, expected) => {
  const location = 'node_modules/podium-slides'
  const folder = createProject({
    'node_modules/.package-lock.json': JSON.stringify({ packages: { [location]: recorded } }),
  })
  const source = await findRemoteSource(specifier, join(folder, location))

  const project = { name: 'talk', engines: { node: '>=26' }, devDependencies: { 'podium-slides': specifier } }
  const { packages } = JSON.parse(formatLockfile(project, { '': { name: 'podium-slides', version: '0.8.0' } }, source))
  expect(packages).toEqual({ '': project, [location]: expected && { version: '0.8.0', dev: true, ...expected } })
})
