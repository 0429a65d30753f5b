import { expect, it } from 'vitest'
import { listBaselines } from '../../packages/live/src/link-baselines.ts'
import { expectBaselinesRestore } from '../../packages/live/test/expect-baselines-restore.ts'

it('restores every step that a released link can name, with the same objects and containers', async () => {
  const steps = await listBaselines()
  expect(steps).toHaveLength(83)
  await expectBaselinesRestore(steps)
})
