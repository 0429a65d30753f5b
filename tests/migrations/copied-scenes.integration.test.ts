import * as fs from 'node:fs'
import { basename, join } from 'node:path'
import { expect, it } from 'vitest'
import { parse, stringify } from 'yaml'
import { sampleCases } from '../../packages/compiler/test/sweep.ts'
import { createClone, FIXTURES, getReleasedTalk, readText, runNode } from '../talk/create-clone.ts'

/** By fixture folder: the caption key of each step of each scene. */
const releasedSteps: Record<string, Record<string, string>> = JSON.parse(readText(FIXTURES, 'scene-steps.json'))

interface SceneCopies {
  /** The folder of the release's talk. */
  talk: string
  /** Keeps the names apart, so that one clone and one process serve every release. */
  prefix: string
  scripts: string[]
  /** The scenes to play, with their steps. */
  played: [string, string][]
}

/** Each release's scenes are copied twice: to use the talk's current helpers, and with their own helpers. */
function listCopies([release, steps]: [string, Record<string, string>], index: number): SceneCopies[] {
  const talk = getReleasedTalk(release)
  const allScripts = fs.readdirSync(join(talk, 'talk/scenes')).map(file => basename(file, '.ts'))
  // A scene's name can't have dots.
  const name = release.replaceAll('.', '-')
  const variants = [{ prefix: `my-${name}-`, scripts: Object.keys(steps) }]
  // The helpers of these releases aren't stored. imports.json lists what they import.
  if (!['0.9.0', '0.11.0'].includes(release)) variants.push({ prefix: `own-helpers-${name}-`, scripts: allScripts })

  return variants.map((variant, row) => ({
    ...variant,
    talk,
    played: sampleCases(Object.entries(steps), 2 * index + row),
  }))
}

/** Saves each script under a new name, as a user does who starts from a shipped scene. */
function copyScripts(clone: string, { talk, prefix, scripts }: SceneCopies): void {
  for (const name of scripts) {
    const source = readText(talk, 'talk/scenes', `${name}.ts`)
      .replace(`  name: '${name}',`, `  name: '${prefix}${name}',`)
      .replace(/(?<=from '\.\/)[\w-]+/g, imported => (scripts.includes(imported) ? prefix + imported : imported))
    fs.writeFileSync(join(clone, 'talk/scenes', `${prefix}${name}.ts`), source)
  }
}

function copyCaptions(clone: string, copies: SceneCopies[], catalog: string): void {
  const current = parse(readText(clone, catalog))
  for (const { talk, prefix, played } of copies) {
    if (!fs.existsSync(join(talk, catalog))) continue
    const { scenes } = parse(readText(talk, catalog))
    for (const [name] of played) current.scenes[prefix + name] = scenes[name]
  }
  fs.writeFileSync(join(clone, catalog), stringify(current))
}

it("plays and draws a user's copies of each release's scenes", { timeout: 600_000 }, () => {
  const clone = createClone()
  const copies = Object.entries(releasedSteps).flatMap(listCopies)
  for (const copy of copies) copyScripts(clone, copy)
  for (const language of ['en', 'fr']) copyCaptions(clone, copies, `talk/locales/${language}.yaml`)

  const expected = Object.fromEntries(
    copies.flatMap(({ prefix, played }) => played.map(([name, steps]) => [prefix + name, steps])),
  )
  const { status, stdout, stderr } = runNode(clone, 'tests/migrations/inspect-scenes.ts', ...Object.keys(expected))
  expect(status, stderr).toBe(0)
  expect(JSON.parse(stdout)).toEqual(expected)
})
