import { expect, it } from 'vitest'
import { loadAllCommands, loadCommand } from '../src/command-list.ts'
import { defineSubcommand } from '../src/define-subcommand.ts'
import { listTransitiveImports } from '../src/evaluate/list-imports.ts'
import { formatSetVariable, quoteArgument } from '../src/format-shell-command.ts'
import { formatCommandHelp, formatMainHelp } from '../src/help.ts'
import { readPackageJson } from '../src/package-json.ts'
import { createProject, readProject, runPodium, SOURCE_CLI } from './run-podium.ts'

/** Parses a command line with a real command's arguments, without running that command. */
async function parseCommand(line: string): Promise<unknown> {
  const [name = '', ...argv] = line.match(/"[^"]*"|\S+/g) ?? []
  let parsed: unknown
  await defineSubcommand({ ...(await loadCommand(name)), run: async args => void (parsed = { ...args }) }).execute(argv)
  return parsed
}

it('prints the version', () => {
  expect(runPodium('--version')).toEqual({ status: 0, stdout: `${readPackageJson().version}\n`, stderr: '' })
})

it('exits with code 1 on an unknown global option or help topic', () => {
  expect(runPodium('--bogus')).toMatchObject({
    status: 1,
    stdout: '',
    stderr: expect.stringMatching(/^error: .*--bogus/),
  })
  expect(runPodium('help bogus')).toMatchObject({ status: 1, stderr: expect.stringContaining('unknown command') })
})

it('prints the same help for "help dev" and "present --help"', () => {
  const { stdout } = runPodium('help dev')
  expect(stdout).toMatch(/Usage: podium present \[article\][\s\S]*--no-open[\s\S]*Examples:/)
  expect(runPodium('present --help').stdout).toBe(stdout)
})

it('prints the main help without loading a command', () => {
  const loaded = listTransitiveImports([SOURCE_CLI], { skipDynamic: true })
  expect(loaded.filter(file => /src[\\/]commands[\\/]/.test(file))).toEqual([])
  expect(formatMainHelp()).toMatch(/present, dev +Start the presentation server[\s\S]*cluster +Start a simulated/)
})

it('gives every command examples that parse, and help that fits the terminal', async () => {
  for (const command of await loadAllCommands()) {
    expect(command.examples, command.name).not.toEqual([])
    for (const [line] of command.examples) await parseCommand(line.replace(/^podium /, ''))
    expect(formatCommandHelp(command)).not.toMatch(/^.{101}|undefined/m)
  }
})

it.each(['-o x', '-ox', '-o=x', '--output x', '--output=x', '--out x', '--out=x', '--out-dir x'])(
  'accepts the output as %s',
  async option => {
    expect(await parseCommand(`build ${option} a.md`)).toMatchObject({ output: 'x', article: 'a.md' })
  },
)

it.each([
  ['build -x', 'unknown option "-x"'],
  ['build --no-output', 'unknown option "--no-output"'],
  ['build a.md -o', '-o needs a value'],
  ['build a.md --base --notes', '--base needs a value'],
  ['build a.md --notes=no', "--notes doesn't take a value"],
  ['export a.md b.md', 'unexpected argument "b.md"'],
  ['build -draft.md', 'write ./-draft.md'],
  ['scenes a.md b.md', 'unexpected argument "b.md"'],
])('rejects podium %s', async (line, message) => {
  await expect(parseCommand(line)).rejects.toThrow(message)
})

it('prints only warnings with --quiet, in line order', () => {
  const article = '---\nlang: en\n---\n\n## A\n\n[x](#nope)\n\n## B\n\n<!-- slide: scene nope -->\n\n![](gone.png)\n'
  const folder = createProject({ 'a.md': article })
  const { status, stdout, stderr } = runPodium('deck a.md --quiet -o out', folder)
  expect({ status, stdout }).toEqual({ status: 0, stdout: '' })
  expect(stderr.match(/^\S+ \S+/gm)).toEqual(['a.md:7: warning:', 'a.md:11: warning:', 'a.md:13: warning:'])
  expect(Object.keys(readProject(folder))).toContain('out/a.md')
})

it.each([
  ['linux', '/srv/podium', 'export KUBECONFIG=/srv/podium'],
  ['darwin', "/srv/it's $x", "export KUBECONFIG='/srv/it'\\''s $x'"],
  ['win32', "C:\\O'Neil’s $x\\podium", "$env:KUBECONFIG = 'C:\\O''Neil’’s $x\\podium'"],
])('quotes a path for the shell of %s', (platform, path, expected) => {
  expect(formatSetVariable('KUBECONFIG', path, platform)).toBe(expected)
})

it('quotes the -- separator, which PowerShell would drop', () => {
  expect(['win32', 'linux'].map(platform => quoteArgument('--', platform))).toEqual(["'--'", '--'])
})
