import type { Messages } from '../src/locales/translate.ts'
import { expect, it, onTestFinished, vi } from 'vitest'
import { applyDefaults } from '../src/locales/apply-defaults.ts'
import { createTranslator } from '../src/locales/translate.ts'

const DEFAULTS = { scene: { moved: '{pod} moves', labels: { node: 'node' } } }
const RETIRED = { 'scene.moved': ['node'] }

function translate(scene: Messages, key: string, params = {}): string {
  return createTranslator('en', applyDefaults({ scene }, DEFAULTS, RETIRED))({ key: `scene.${key}`, params })
}

it('keeps a message with a retired placeholder that the scene still passes', () => {
  expect(translate({ moved: '{pod} to {node}' }, 'moved', { pod: 'B', node: 'node-2' })).toBe('B to node-2')
})

it("shows Podium's wording once the scene no longer passes it, and reports that once", () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
  onTestFinished(() => warn.mockRestore())

  for (const moved of ['{pod} to {node}', '{ node , select, other {{pod}}}'])
    expect(translate({ moved }, 'moved', { pod: 'B' })).toBe('B moves')
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('scene.moved'))
})

it('still reports a mistyped placeholder', () => {
  expect(() => translate({ moved: '{pdo} moves' }, 'moved', { pod: 'B' })).toThrow('scene.moved is not a valid')
})

it('replaces a message that has become a group, and a group that has become a message', () => {
  expect(translate({ labels: 'Labels' }, 'labels.node')).toBe('node')
  expect(translate({ moved: { first: 'First' } }, 'moved', { pod: 'B' })).toBe('B moves')
})

it("keeps the user's own keys, and adds nothing to Podium's wording", () => {
  expect(translate({ mine: 'Mine' }, 'mine')).toBe('Mine')
  expect(applyDefaults(DEFAULTS, DEFAULTS, RETIRED)).toEqual(DEFAULTS)
})
