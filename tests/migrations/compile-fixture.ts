import { basename, join } from 'node:path'
import { expect } from 'vitest'
import { compileArticle } from '../../packages/cli/src/deck/compile.ts'
import { createProject } from '../../packages/cli/test/run-podium.ts'
import { FIXTURES } from '../talk/create-clone.ts'
import { readDeck } from './read-deck.ts'

/** Compiles a stored article or outline, which must have no warning, and reads its deck. */
export async function compileFixture(fixture: string) {
  const outDir = createProject()
  const { entry, warnings } = await compileArticle(join(FIXTURES, fixture), { outDir })
  expect(warnings).toEqual([])
  return { ...readDeck(outDir, basename(entry)), outDir }
}
