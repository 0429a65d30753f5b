import { join } from 'node:path'
import { expect, it } from 'vitest'
import { quoteArgument } from '../../src/format-shell-command.ts'
import { resolveCommand } from '../../src/outline/resolve-command.ts'
import { createProject } from '../run-podium.ts'

const FILES = { 'bin/ask': '', 'my ask.py': '', 'llm': '', 'log': '', 'ask.cmd': '' }

it.each([
  ['KEY="a b" bin/ask -m bin/ask', 'KEY="a b" {bin/ask} -m bin/ask'],
  ['llm|python "my ask.py" 2> ./log', 'llm|python {my ask.py} 2> ./log'],
  ['./my\\ ask.py ./missing "use ./llm"', '{my ask.py} ./missing "use ./llm"'],
])('resolves the paths in %s', (command, expected) => {
  const folder = createProject(FILES)
  const resolved = expected.replace(/\{(.*?)\}/, (_, name) => quoteArgument(join(folder, name), 'linux'))
  expect(resolveCommand(command, folder, 'linux')).toBe(resolved)
})

it('finds a Windows program without its extension', () => {
  const folder = createProject(FILES)
  expect(resolveCommand('./ask -q', folder, 'win32')).toBe(`"${join(folder, 'ask')}" -q`)
})
