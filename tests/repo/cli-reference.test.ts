import { readFile } from 'node:fs/promises'
import { expect, it } from 'vitest'
import {
  CLI_REFERENCE_PATH,
  DIAGNOSTICS_REFERENCE_PATH,
  renderCliReference,
  renderDiagnosticsReference,
} from '../../scripts/cli-reference.ts'

it('docs/reference/cli.md matches the command definitions', async () => {
  const committed = (await readFile(CLI_REFERENCE_PATH, 'utf8')).replaceAll('\r\n', '\n')
  expect(committed, 'Run "npm run docs:cli"').toBe(await renderCliReference())
})

it('docs/reference/diagnostics.md lists every code', async () => {
  const committed = (await readFile(DIAGNOSTICS_REFERENCE_PATH, 'utf8')).replaceAll('\r\n', '\n')
  expect(committed, 'Run "npm run docs:cli"').toBe(renderDiagnosticsReference())
})
