import { describe, expect, it, vi } from 'vitest'
import { defineSubcommand } from '../src/define-subcommand.ts'

async function parse(...argv: string[]) {
  const run = vi.fn()
  const args = { ask: { type: 'string', allowsDash: true }, lang: { type: 'string' } } as const
  await defineSubcommand({ name: 'test', examples: [], args, run }).execute(argv)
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

describe('a URL', () => {
  const url = 'https://example.org/post'
  const args = {
    article: { type: 'positional' },
    output: { type: 'string', alias: 'o', valueHint: 'file' },
    base: { type: 'string', valueHint: 'url' },
  } as const
  const { execute } = defineSubcommand({
    name: 'test',
    examples: [],
    args,
    maxPositionals: 2,
    run: vi.fn(),
  })

  it('is rejected in place of a path', async () => {
    await expect(execute([url])).rejects.toThrow(`${url}: this command doesn't read URLs. Convert it`)
    await expect(execute(['a.md', url])).rejects.toThrow('podium import')
    await expect(execute(['a.md', '-o', url])).rejects.toThrow('Use a path')
    await expect(execute(['file:///a.md'])).rejects.toThrow('Use a path')
  })

  it('is accepted by other options, and a drive letter is not one', async () => {
    await expect(execute(['C://a.md', '--base', url])).resolves.toBeUndefined()
  })
})
