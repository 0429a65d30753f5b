/** Public tutorials, their commands typed with a real kubectl, and what they say of the answers. */
import { expect, it } from 'vitest'
import { hasKubectlSince } from './real-kubectl.ts'
import { basics } from './tutorials/basics.ts'
import { configMaps } from './tutorials/configmaps.ts'
import { coreConcepts } from './tutorials/core-concepts.ts'
import { follow } from './tutorials/follow.ts'
import { statefulSetBasics } from './tutorials/stateful-set-basics.ts'

it.runIf(hasKubectlSince(32)).each([basics, statefulSetBasics, configMaps, coreConcepts])(
  '$address is answered as by a real cluster',
  { timeout: 300_000 },
  async (tutorial) => {
    expect(await follow(tutorial)).toEqual([])
  },
)
