import { resolve } from 'node:path'
import { build, normalizePath } from 'vite'
import { expect, it, vi } from 'vitest'
import { resolveProjectPath } from '#base/paths'
import { formatError } from '../../packages/cli/src/log/format-error.ts'
import { createYamlMessagesPlugin } from '../../packages/cli/src/slidev/yaml-messages-plugin.ts'
import { createTranslator } from '../../packages/client/src/locales/translate.ts'
import { parseSnippet } from '../../packages/components/src/scheduler/input/parse-snippet.ts'

const GLOSSARY = normalizePath(resolveProjectPath('talk/locales/glossary.yaml'))
const INVALID = 'en:\n  pod: Note: this\n'

function readError(action: () => unknown): string {
  try {
    return `no error: ${JSON.stringify(action())}`
  } catch (error) {
    return formatError(error, false)
  }
}

it('counts lines across the documents of a snippet', () => {
  const text = 'kind: Service\n---\nkind: Deployment\nimage: nginx: 1\n'
  expect(readError(() => parseSnippet(resolve('snippets/web.yaml'), text))).toMatch(/^snippets\/web\.yaml:4: error: /)
})

it.each(['{count pods', '{cuont} pods'])('names the key of the message %j', pods => {
  const translate = createTranslator('en', { scene: { pods } })
  expect(readError(() => translate({ key: 'scene.pods', params: { count: 2 } }))).toMatch(
    /^error: locales\/en\.yaml: scene\.pods is not a valid ICU message/,
  )
})

it('gives the same line when the file fails a build', async () => {
  const building = build({
    configFile: false,
    logLevel: 'silent',
    plugins: [{ name: 'edited', load: id => (id === GLOSSARY ? INVALID : undefined) }, createYamlMessagesPlugin()],
    build: { write: false, rolldownOptions: { input: GLOSSARY } },
  })
  expect(await building.catch(error => formatError(error, false))).toMatch(/^\S*glossary\.yaml:2: error: [^\n]+$/)
})

it('cancels the hot update of an invalid catalogue, and logs one line', async () => {
  const { handler } = createYamlMessagesPlugin().hotUpdate as { handler: (this: unknown, options: unknown) => unknown }
  const environment = { name: 'client', logger: { error: vi.fn() } }
  const save = (text: string) => handler.call({ environment }, { type: 'update', file: GLOSSARY, read: () => text })

  await expect(save('en: {}')).resolves.toBeUndefined()
  await expect(save(INVALID)).rejects.toThrow('glossary.yaml:2: invalid YAML')
  expect(environment.logger.error).toHaveBeenCalledOnce()
})
