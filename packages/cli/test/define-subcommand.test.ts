import { describe, expect, it, vi } from 'vitest'
import { defineSubcommand } from '../src/define-subcommand.ts'

async function parse(...argv: string[]) {
  const run = vi.fn()
  const args = { ask: { type: 'string', allowsDash: true }, lang: { type: 'string' } } as const
  await defineSubcommand({ name: 'test', description: '', examples: [], args, run }).execute(argv)
  return run.mock.calls[0]![0]
}

describe('allowsDash', () => {
  it.each(['-a {}', '--no code', '--no-code', '-h', '--', '--ask', '--out', '-o=x', 'a=b'])('accepts %s', async ask => {
    expect(await parse('--ask', ask, '--lang', 'fr')).toMatchObject({ ask, lang: 'fr' })
  })

  it('still reports a missing value', async () => {
    await expect(parse('--ask')).rejects.toThrow('--ask needs a value')
    await expect(parse('--lang', '--ask', 'x')).rejects.toThrow('--lang needs a value')
  })
})
