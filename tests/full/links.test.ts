import { expect, it } from 'vitest'
import { listBaselines } from '../../packages/live/src/link-baselines.ts'
import { expectBaselinesRestore } from '../../packages/live/test/expect-baselines-restore.ts'

it('keeps every baseline that a link can name', async () => {
  const names = await listBaselines()

  // Links store a baseline's name, so each frozen set stays whole.
  expect(names.filter(name => !name.includes('@'))).toHaveLength(83)
  expect(names.filter(name => name.endsWith('@2'))).toHaveLength(11)
})

it('restores every baseline with the same objects and containers', async () => {
  await expectBaselinesRestore(await listBaselines())
})
