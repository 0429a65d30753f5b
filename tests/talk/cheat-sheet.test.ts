import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { runKubectl } from '#cluster/kubectl'
import { connect, list } from '#cluster/simulation'
import { getMessages } from '../../packages/client/src/locales/messages.ts'
import { createOnDemandApi } from '../../packages/live/test/kubectl-session.ts'
import { running } from '../../packages/scenes/src/frames/example-cluster.ts'
import { FIRST_COMMANDS } from '../../talk/components/cheat-sheet.ts'

it.each(['en', 'fr'])('the cheat sheet describes every component and has the article’s commands (%s)', language => {
  const article = readFileSync(
    new URL(`../../talk/article/introducing-kubernetes-architecture.${language}.md`, import.meta.url),
    'utf8',
  )
  const section = article.split(/^(?=#+ )/m).find(text => text.includes('{#cheat-sheet}'))!
  expect(FIRST_COMMANDS.map(({ command }) => command.replace(/\\\n +/, ''))).toEqual(
    [...section.matchAll(/\| `([^`]+)`/g)].map(([, command]) => command),
  )
  const t = getMessages('illustrations.cheat-sheet', language)
  const keys = FIRST_COMMANDS.flatMap(({ component }) => [`${component}-job`, `${component}-symptom`])
  expect(keys.filter(key => !t.has(key))).toEqual([])
})

// The terminal has neither `get --raw` nor crictl, and the simulator doesn't run kube-proxy in a pod.
it.each(FIRST_COMMANDS.filter(({ component }) => !['etcd', 'container-runtime', 'kube-proxy'].includes(component)))(
  'the command for $component succeeds in the simulator’s terminal',
  async ({ command }) => {
    const cluster = running({ serviceType: 'NodePort' })
    const names: Record<string, string> = { pod: list(cluster, 'pods')[0]!.metadata.name!, svc: 'web', node: 'node-1' }
    const line = command.replace(/^kubectl |\\\n +/g, '').replace(/(\w+) NAME/, (_, kind) => `${kind} ${names[kind]}`)
    const { api, stop } = createOnDemandApi(cluster, connect(cluster))
    const printed: string[] = []
    const code = await runKubectl(line, api, text => printed.push(text)).finally(stop)
    expect(code, printed.join('\n')).toBe(0)
    expect(printed).not.toEqual([])
  },
)
