import * as fs from 'node:fs'
import { basename, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { parse, stringify } from 'yaml'
import { createClone, FIXTURES, getReleasedTalk, readText, runNode } from './upgraded-clone.ts'

/** By fixture folder: the caption key of each step of each scene. */
const releasedSteps: Record<string, Record<string, string>> = JSON.parse(readText(FIXTURES, 'scene-steps.json'))

/** Saves each of a release's scripts as `my-NAME.ts`, as a user does who starts from a shipped scene. */
function copyScripts(talk: string, clone: string, names: string[]): void {
  for (const name of names) {
    const source = readText(talk, 'talk/scenes', `${name}.ts`)
      .replace(`  name: '${name}',`, `  name: 'my-${name}',`)
      .replace(/(?<=from '\.\/)[\w-]+/g, imported => (names.includes(imported) ? `my-${imported}` : imported))
    fs.writeFileSync(join(clone, 'talk/scenes', `my-${name}.ts`), source)
  }
}

function copyCaptions(talk: string, clone: string, scenes: string[]): void {
  for (const catalog of fs.readdirSync(join(talk, 'talk/locales'))) {
    const file = `talk/locales/${catalog}`
    const [released, current] = [parse(readText(talk, file)), parse(readText(clone, file))]
    for (const name of scenes) current.scenes[`my-${name}`] = released.scenes[name]
    fs.writeFileSync(join(clone, file), stringify(current))
  }
}

describe.each(Object.entries(releasedSteps))("a user's copies of the scenes of %s", (release, steps) => {
  const scenes = Object.keys(steps)

  it.each([
    { helpers: "the talk's current helpers", copiesHelpers: false },
    // The helpers of 1d1ddcb0 aren't stored. imports.json lists what they import.
    ...(release === '1d1ddcb0' ? [] : [{ helpers: 'their own copies of the helpers', copiesHelpers: true }]),
  ])('play and draw with $helpers', ({ copiesHelpers }) => {
    const talk = getReleasedTalk(release)
    const allScripts = fs.readdirSync(join(talk, 'talk/scenes')).map(file => basename(file, '.ts'))
    const clone = createClone()
    copyScripts(talk, clone, copiesHelpers ? allScripts : scenes)
    copyCaptions(talk, clone, scenes)
    const inspected = runNode(clone, 'tests/compat/inspect-scenes.ts', ...scenes.map(name => `my-${name}`))
    expect(inspected.status, inspected.stderr).toBe(0)
    expect(JSON.parse(inspected.stdout)).toEqual(Object.fromEntries(scenes.map(name => [`my-${name}`, steps[name]])))
  })
})
