// @module-tag full
/** Runs public tutorials with a real kubectl and checks the output that they describe. */
import { expect, it } from 'vitest'
import { sampleCases } from '../../compiler/test/sweep.ts'
import { hasKubectlSince } from './real-kubectl.ts'
import { basics } from './tutorials/basics.ts'
import { configMaps } from './tutorials/configmaps.ts'
import { coreConcepts } from './tutorials/core-concepts.ts'
import { runTutorial } from './tutorials/run-tutorial.ts'
import { statefulSetBasics } from './tutorials/stateful-set-basics.ts'

it.runIf(hasKubectlSince(32)).each(sampleCases([basics, statefulSetBasics, configMaps, coreConcepts]))(
  '$url works as on a real cluster (needs kubectl 1.32)',
  { timeout: 300_000 },
  async tutorial => {
    expect(await runTutorial(tutorial)).toEqual([])
  },
)
