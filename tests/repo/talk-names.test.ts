import { globSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { projectRoot, resolveProjectPath } from '#base/paths'
import { RE_TALK_NAME, TOOLKIT_SOURCES } from '../../scripts/talk-names.ts'

it('finds none of the talk’s names in the toolkit’s style sheets, which oxlint doesn’t read', () => {
  const sheets = globSync(`${TOOLKIT_SOURCES}.css`, { cwd: projectRoot })
  const found = sheets.flatMap(file => {
    const names = readFileSync(resolveProjectPath(file), 'utf8').match(RE_TALK_NAME) ?? []
    return names.map(name => `${file}: ${name}`)
  })

  expect(sheets.length).toBeGreaterThan(0)
  expect(found).toEqual([])
})

it.each([
  "name === 'TerminalSession'",
  '<FourWords />',
  "getMessages('illustrations.your-goal')",
  'snippets/web.yaml',
  "scene === 'node-lost'",
  '.traffic-paths .box',
  ".edge[data-from='proxy']",
  '[data-node="rules"]',
  '[data-to=visitors]',
])('rejects %s', code => {
  expect(code.match(RE_TALK_NAME)).toHaveLength(1)
})

it.each(['<Diagram />', '<Scene />', "const rules = ['proxy']", "[data-node^='state-end']", 'webXyaml', 'my-web.yaml'])(
  'accepts %s',
  code => {
    expect(code.match(RE_TALK_NAME)).toBeNull()
  },
)
