import type { ClusterRun } from '../src/cluster-run.ts'
import type { HostMessage } from '../src/ui/protocol.ts'
import { readFileSync } from 'node:fs'
import { describe, expect, it, onTestFinished } from 'vitest'
import { checkpoint } from '#cluster/checkpoint'
import { running } from '#scenes/script'
import { DEFAULT_CHECKPOINT } from '#scenes/slide'
import { createRun, seekRun, syncRun } from '../src/cluster-run.ts'
import { createLink } from '../src/create-link.ts'
import { runCommand } from '../src/exercises/headless.ts'
import { openLink } from '../src/open-link.ts'
import { createDriver } from '../src/playback-driver.ts'
import { createHostTerminal } from '../src/ui/host-terminal.ts'
import { getInteractiveMessages } from '../src/ui/i18n.ts'

const cluster = running()
const createTestRun = () => createRun(DEFAULT_CHECKPOINT, checkpoint(cluster))
const getOutput = async (run: ClusterRun, line: string) => (await runCommand(run, line)).printed

/** The page's terminal on a paused cluster. */
function openTerminal() {
  const driver = createDriver(checkpoint(cluster), DEFAULT_CHECKPOINT, undefined, () => {})
  onTestFinished(driver.end)
  const terminal = createHostTerminal()
  const messages: HostMessage[] = []
  return {
    ...terminal,
    driver,
    type: (line: string) => terminal.run(line, driver, getInteractiveMessages('en'), message => messages.push(message)),
    getPrinted: () => messages.flatMap(message => ('printed' in message ? [message.printed] : [])).join('\n'),
    getEditorTexts: () => messages.flatMap(message => ('editor' in message ? [message.editor?.text] : [])),
  }
}

describe('several commands on one line', () => {
  const line = 'kubectl expose deployment web --name=front --port=80 && kubectl get ep front -o name'

  it('lets the controllers react in between', async () => {
    expect(await getOutput(createTestRun(), line)).toMatch(/endpoints\/front$/)
  })

  it('does so on a paused cluster, but only after a change', async () => {
    const { type, driver, getPrinted } = openTerminal()
    await type('kubectl get pods && kubectl get nodes')
    expect(driver.run.cluster.now).toBe(cluster.now)
    expect(await type(line)).toBe(0)
    expect(getPrinted()).toMatch(/endpoints\/front$/)
  })
})

describe('cut', () => {
  it('disconnects a node', async () => {
    const { type, driver } = openTerminal()
    expect(await type('cut node-2')).toBe(0)
    expect(driver.run.history.actions.map(({ does }) => does)).toEqual([{ verb: 'cut', id: 'node-2' }])
  })

  it('refuses a component', async () => {
    expect(await getOutput(createTestRun(), 'cut scheduler')).toMatch(/^cut what\? node-1/)
  })
})

describe('filters', () => {
  const table = String.raw`printf 'NAME READY\nweb-1 10\nshop-1 9\nweb-2 10\n'`
  it.each([
    ['grep web', 'web-1 10\nweb-2 10'],
    ['grep -v web', 'NAME READY\nshop-1 9'],
    ['grep -i "name ready"', 'NAME READY'],
    ["grep -E 'shop|NAME'", 'NAME READY\nshop-1 9'],
    ['grep "shop\\|NAME"', 'NAME READY\nshop-1 9'],
    ['grep -c web', '2'],
    ['grep -n -A0 web', '2:web-1 10\n--\n4:web-2 10'],
    ['grep web | wc -l', '2'],
    ['tail -n +2 | head -1', 'web-1 10'],
    ['head -n -3', 'NAME READY'],
    ['head -n 1', 'NAME READY'],
    ['sort -r | tail -1', 'NAME READY'],
    ['sed 1d | sort -k2 -n', 'shop-1 9\nweb-1 10\nweb-2 10'],
    ['sed 1d | cut -d- -f1 | uniq -c', '      1 web\n      1 shop\n      1 web'],
    [`awk '/shop/ {print $2 "x", NR}'`, '9x 3'],
    ['sed -n "s/shop-\\(.\\)/[\\1]/p"', '[1] 9'],
  ])('%s', async (stages, expected) => {
    expect(await getOutput(createTestRun(), `${table} | ${stages}`)).toBe(expected)
  })

  it.each(['grep -P x', 'sort -V', 'uniq -f1', 'wc -L', 'head -v', 'cat -n', 'tr -c a b', "awk '{s+=$1}'", 'sed 1ix'])(
    'stops the line at %s',
    async stage => {
      expect(await getOutput(createTestRun(), `${table} | ${stage} && echo next`)).toMatch(/^not modelled: .*$/)
    },
  )
})

it.each([
  ['cat web.yaml', readFileSync(new URL('../../../snippets/web.yaml', import.meta.url), 'utf8').trimEnd()],
  ['$ get deploy -o name', 'deployment.apps/web'],
  ['gte po', expect.stringContaining('Did you mean this?\n\tget')],
  ['set image deploy/web nginx=nginx:1.29', 'deployment.apps/web image updated'],
  ['kubectl apply -f -\napiVersion: v1\nkind: Namespace\nmetadata: { name: a }', 'namespace/a created'],
  ['kubectl apply -f web.yaml\napiVersion: v1\nkind: Namespace\nmetadata: { name: a }', 'namespace/a created'],
  ['echo "k get deploy -o name" > ~/a.sh; sh a.sh; ./a.sh', 'deployment.apps/web\ndeployment.apps/web'],
  ['for n in 1 2; do echo $(k get node node-$n -o name); done', 'node/node-1\nnode/node-2'],
  ['while true; do :; done', 'not modelled: a script that runs this long or uses this much memory'],
  ['f() { f; }; f', expect.stringMatching(/^not modelled: a script that runs/)],
  ['k get po -w &', 'not modelled: background jobs (&)'],
  ['export x=$(echo a b); echo $x $PWD $constructor', 'a b /root'],
  ['k get po -n kube-system', expect.stringContaining("not modelled: the control plane's own pods")],
  ['cat ~/.kube/config', 'not modelled: the kubeconfig file'],
  ['cat /etc/hosts && echo next', expect.stringMatching(/^not modelled: .*$/)],
  ['echo $((2**3))', 'not modelled: this arithmetic operator'],
  ["echo $'a'", "not modelled: the bash syntax $'…'"],
  ['printf %.2f 3', expect.stringMatching(/^not modelled: /)],
  ['cp web.yaml', 'cp: missing file operand'],
  ['bash', 'not modelled: a nested interactive shell'],
  ['echo {1..3}', 'not modelled: brace expansion ({1..3})'],
  ['cp web.yaml{,.bak}', 'not modelled: brace expansion (web.yaml{,.bak})'],
  ['echo $RANDOM', 'not modelled: $RANDOM'],
  [`echo \${HOME^^}`, `not modelled: the bash syntax \${HOME^…}`],
  ['[ abc -eq 1 ]; echo $?', 'sh: abc: bad number\n2'],
  ["echo a | awk '{print $1}' OFS=,", expect.stringMatching(/^not modelled: /)],
  [
    `k create cm a $(echo --dry-run=client -o yaml) | sed 's/name: a/name: no/' | k create -f -`,
    expect.stringContaining('cannot unmarshal bool'),
  ],
  ['seq 99999 > big', expect.stringContaining('limited to 200 kB')],
  ['echo "a', 'sh: syntax error: unexpected "end of file"'],
])('runs %j', async (line, expected) => {
  expect(await getOutput(createTestRun(), line)).toEqual(expected)
})

describe('files and variables', () => {
  const SHOW = 'cat note; echo $X; hi'
  async function createRunWithFiles() {
    const run = createTestRun()
    await runCommand(run, 'echo one > note; X=1; alias hi="echo hello"')
    const between = run.cluster.now
    await runCommand(run, 'echo two > note; X=2')
    return { run, between }
  }

  it('go back and forward in time', async () => {
    const { run, between } = await createRunWithFiles()
    const end = run.cluster.now
    seekRun(run, cluster.now)
    expect(await getOutput(run, 'ls')).toBe('web.yaml')
    seekRun(run, between - 1)
    const printed = await getOutput(run, SHOW)
    seekRun(run, end)
    expect([printed, await getOutput(run, SHOW)]).toEqual(['one\n1\nhello', 'two\n2\nhello'])
  })

  it('reach a second window', async () => {
    const { run } = await createRunWithFiles()
    const follower = createTestRun()
    syncRun(follower, structuredClone({ history: run.history, now: run.cluster.now }))
    expect(await getOutput(follower, SHOW)).toBe('two\n2\nhello')
  })

  it.each([false, true])('travel in a link, even if its history is dropped: %s', async dropsHistory => {
    const { run } = await createRunWithFiles()
    // Text that doesn't compress makes the history too long for a link.
    const noise = Array.from({ length: 5_000 }, (_, index) => Math.abs(Math.sin(index)).toString(36).slice(2, 7)).join(
      '',
    )
    for (const line of dropsHistory ? [`echo ${noise} > big`, 'rm big'] : []) await runCommand(run, line)
    const opened = await openLink((await createLink(run, { cards: [], actors: [] }))!)
    if (typeof opened === 'string') throw new TypeError(`The link is ${opened}`)
    expect(opened.run.history.actions).toHaveLength(dropsHistory ? 1 : 2)
    expect(await getOutput(opened.run, SHOW)).toBe('two\n2\nhello')
  })

  it('leave the history alone when a line only reads', async () => {
    const run = createTestRun()
    await runCommand(run, 'k get po | wc -l; k auth can-i get pods; k apply -f web.yaml --dry-run=server')
    expect(run.history.actions).toEqual([])
  })
})

describe("the page's terminal", () => {
  it('streams a watch through a filter until Ctrl+C, which skips the rest of the line', async () => {
    const { type, getPrinted, interrupt } = openTerminal()
    const code = type('k get nodes -w | grep node-2 | cut -d" " -f1; echo after')
    await expect.poll(getPrinted).toBe('node-2')
    interrupt()
    expect([await code, getPrinted()]).toEqual([130, 'node-2'])
  })

  it('keeps the exit code for the next line', async () => {
    const { type, getPrinted } = openTerminal()
    await type('k auth can-i get pods --as=nobody')
    await type('echo $?')
    expect(getPrinted()).toBe('no\n1')
  })

  it('keeps the later history when a seek ends a command that writes a file', async () => {
    const { type, driver, onSeek } = openTerminal()
    await type('stop node-2')
    const code = type('k get po -w > pods.txt')
    onSeek()
    driver.goTo(cluster.now)
    await code
    expect(driver.run.history.actions.map(({ name }) => name)).toEqual(['stop node-2'])
  })

  it('reopens a rejected edit with the error, and stores it if the user gives up', async () => {
    const { type, getPrinted, getEditorTexts, closeEditor } = openTerminal()
    const code = type('k edit deploy web')
    await expect.poll(getEditorTexts).toHaveLength(1)
    closeEditor(getEditorTexts()[0]!.replace('replicas: 3', 'replicas: -1'))
    await expect.poll(() => getEditorTexts()[1]).toMatch(/^# .*spec\.replicas: Invalid value/)
    closeEditor(undefined)
    expect(await code).toBe(1)
    await type('grep "replicas: -1" /tmp/kubectl-edit-web.yaml')
    expect(getPrinted()).toMatch(/no valid changes were saved\.\n {2}replicas: -1$/)
  })
})
