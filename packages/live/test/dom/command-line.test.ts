import type { ShellState } from '../../src/ui/protocol.ts'
import { flushPromises, mount } from '@vue/test-utils'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { nextTick, ref } from 'vue'
import { runBuiltinCommand } from '../../src/ui/builtin-commands.ts'
import ClusterTerminal from '../../src/ui/ClusterTerminal.vue'
import { getInteractiveMessages } from '../../src/ui/i18n.ts'
import ObjectEditor from '../../src/ui/ObjectEditor.vue'

/**
 * Mounts a command line on a fake cluster that replies on demand. Typing mimics the browser: a character is inserted
 * unless the event was cancelled.
 */
function mountCommandLine(props: object = {}) {
  const done: string[] = []
  const printed = ref<{ text: string; isError: boolean }[]>([])
  const waiting: ((answer: unknown) => void)[] = []
  const ask = (name: string, argument?: string) => {
    done.push(argument ?? name)
    return new Promise(resolve => waiting.push(resolve))
  }
  const wrapper = mount(ClusterTerminal, {
    props: {
      cluster: { ask, printed, view: ref(), editor: ref() } as never,
      greeting: '',
      t: (word: string) => word,
      ...props,
    },
    attachTo: document.body,
  })
  const input = wrapper.get('textarea')
  return {
    done,
    printed,
    wrapper,
    async type(...keys: string[]) {
      const pressed = keys.flatMap(each =>
        each.length > 1 && !['Tab', 'Enter', 'Backspace', 'ArrowUp'].includes(each) ? [...each] : each,
      )
      for (const key of pressed) {
        const event = new KeyboardEvent('keydown', { key, cancelable: true, bubbles: true })
        input.element.dispatchEvent(event)
        if (!event.defaultPrevented && key.length === 1) await input.setValue(input.element.value + key)
        await nextTick()
      }
    },
    async answer(answer: unknown) {
      waiting.shift()!(answer)
      await flushPromises()
    },
  }
}

describe('live cluster command line', () => {
  it('expands fully for a file opened for editing, but not for a pasted one', async () => {
    const { wrapper } = mountCommandLine()
    const input = wrapper.get('textarea')
    const file = Array.from({ length: 13 }, (_, nth) => `line ${nth}`).join('\n')
    await input.setValue(file)
    expect(input.attributes('rows')).toBe('6')
    await input.setValue('')
    await (wrapper.vm as unknown as { put: (text: string) => Promise<void> }).put(file)
    expect(input.attributes('rows')).toBe('13')
  })

  it('keeps keystrokes typed during completion', async () => {
    const { type, answer, done } = mountCommandLine()
    await type('sta', 'Tab', 'nodes', 'Backspace', 'Tab', '2', 'Enter')
    expect(done).toEqual(['sta'])
    await answer(['start'])
    expect(done).toEqual(['sta', 'start node'])
    await answer(['node-1', 'node-2'])
    expect(done).toEqual(['sta', 'start node', 'start node-2'])
  })

  it('queues commands while one is running and shows them', async () => {
    const { type, answer, done, wrapper } = mountCommandLine()
    await type('start node-2', 'Enter', 'kubectl get po', 'Enter', 'kubectl get no', 'Enter')
    expect(done).toEqual(['start node-2'])
    expect(wrapper.get('[role=log]').text()).toContain('kubectl get no')
    await answer(0)
    await answer(0)
    expect(done).toEqual(['start node-2', 'kubectl get po', 'kubectl get no'])
  })

  it('captures typing from anywhere, except keys for a focused button or field', () => {
    const { wrapper } = mountCommandLine()
    const input = wrapper.get('textarea').element
    const [button, field] = [document.createElement('button'), document.createElement('input')]
    document.body.append(button, field)
    const redirectsFocus = (key: string, from: HTMLElement) => {
      from.focus()
      from.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }))
      return document.activeElement === input
    }
    expect(['k', ' ', 'Backspace', '^'].map(key => redirectsFocus(key, document.body))).toEqual([
      true,
      true,
      true,
      true,
    ])
    expect(['k', ' ', 'Enter', 'ArrowRight'].map(key => redirectsFocus(key, button))).toEqual([
      true,
      false,
      false,
      false,
    ])
    expect(redirectsFocus('k', field)).toBe(false)
    wrapper.unmount()
    expect(redirectsFocus('k', button)).toBe(false)
  })

  it('mirrors another window’s input and output without echoing it', async () => {
    const leader = mountCommandLine()
    await leader.type('kubectl get po', 'Enter', 'kube')
    await expect.poll(() => leader.wrapper.emitted('shell')?.length).toBeGreaterThan(0)
    const [shell] = leader.wrapper.emitted<[ShellState]>('shell')!.at(-1)!
    const { wrapper } = mountCommandLine({ shell: { ...shell, printed: [{ text: 'web-1', isError: false }] } })
    expect(wrapper.get('textarea').element.value).toBe('kube')
    await expect.poll(() => wrapper.get('[role=log]').text()).toContain('kubectl get poweb-1')
    await new Promise(resolve => setTimeout(resolve, 100))
    expect(wrapper.emitted('shell')).toBeUndefined()
  })

  it('doesn’t echo a state without its optional fields', async () => {
    vi.useFakeTimers()
    onTestFinished(() => void vi.useRealTimers())
    const { wrapper } = mountCommandLine()

    await wrapper.setProps({ shell: { typed: '', asked: '', printed: [], ahead: [], isOpen: false } })
    await vi.runAllTimersAsync()

    expect(wrapper.emitted('shell')).toBeUndefined()
  })

  it('has a button to interrupt a long-running command', async () => {
    const { type, answer, done, wrapper } = mountCommandLine()
    await type('kubectl get po -w', 'Enter')
    await wrapper.get('button').trigger('click')
    expect(done.at(-1)).toBe('interrupt')
    await answer(130)
    expect(wrapper.find('button').exists()).toBe(false)
  })

  it('accepts a multi-line manifest with or without its command', async () => {
    const { type, answer, done, wrapper } = mountCommandLine()
    const manifest = 'apiVersion: v1\nkind: Pod\nmetadata: { name: one }'
    await type('kubectl apply -f -', 'Enter')
    expect(done).toEqual([])
    const field = wrapper.get('textarea')
    await field.setValue(`${field.element.value}${manifest}`)
    await type('Enter')
    await answer(0)
    await field.setValue(manifest)
    await type('Enter')
    expect(done).toEqual(Array.from({ length: 2 }).fill(`kubectl apply -f -\n${manifest}`))
  })

  it('collapses output, and clears it on clear', async () => {
    const { type, answer, done, printed, wrapper } = mountCommandLine()
    await type('kubectl get po', 'Enter')
    printed.value = [{ text: 'NAME\nweb', isError: false }]
    await answer(0)
    const fold = wrapper.get('.fold')
    expect(fold.attributes('aria-expanded')).toBe('true')
    await fold.trigger('click')
    expect(fold.attributes('aria-expanded')).toBe('false')
    expect(wrapper.classes()).not.toContain('open')
    await type('clear', 'Enter')
    expect(wrapper.get('[role=log]').text()).toBe('')
    expect(done).toEqual(['kubectl get po'])
  })
})

describe('built-in commands', () => {
  const switches = [
    { id: 'scheduler', isNode: false, state: 'on' },
    { id: 'node-1', isNode: true, state: 'on' },
    { id: 'node-2', isNode: true, state: 'off' },
  ] as const

  it.each([
    ['stop node-1', 'Stopped: node-1 is powered off. Run “start node-1” to restart it.', 'stop node-1'],
    ['stop scheduler', 'Stopped: scheduler. “start scheduler” brings it back.', 'stop scheduler'],
    ['stop kube-scheduler', 'Stopped: scheduler. “start scheduler” brings it back.', 'stop scheduler'],
    ['start node-2', 'Started: node-2', 'start node-2'],
    ['stop node-2', 'Nothing to change: node-2', undefined],
    ['stop', 'stop needs one of: scheduler, node-1, node-2', undefined],
    ['cut scheduler', 'cut needs one of: node-1, node-2', undefined],
  ])('%s: %s', (line, text, expectedAction) => {
    const actions: string[] = []
    expect(
      runBuiltinCommand(
        line.split(' '),
        switches,
        ({ verb, id }) => actions.push(`${verb} ${id}`),
        getInteractiveMessages('en'),
      ).text,
    ).toBe(text)
    expect(actions).toEqual(expectedAction ? [expectedAction] : [])
  })

  it.each([
    ['docker run -d nginx', /^docker isn’t available.*Try: kubectl run web --image=nginx$/],
    ['podman ps', /^podman isn’t available.*Try: kubectl get pods$/],
    ['helm install web', /^helm: command not found.*Type help/],
  ])('suggests an alternative to %s', (line, text) => {
    const answer = { text: expect.stringMatching(text), isError: true }
    expect(runBuiltinCommand(line.split(' '), switches, () => {}, getInteractiveMessages('en'))).toEqual(answer)
  })
})

describe('multi-line input and scrollback', () => {
  it('runs a pipeline into `-f -` at once, and a here-document when it is closed', async () => {
    const terminal = mountCommandLine()
    await terminal.type('cat a | k apply -f -', 'Enter')
    await terminal.answer(0)
    await terminal.type('cat <<EOF', 'Enter', 'text', 'Enter', 'EOF', 'Enter')
    expect(terminal.done).toEqual(['cat a | k apply -f -', 'cat <<EOF\ntext\nEOF'])
  })

  it("mirrors another window's editor read-only until it closes", async () => {
    const shell: ShellState = { typed: '', asked: 'vi a', printed: [], ahead: [], isOpen: true }
    const { wrapper } = mountCommandLine()
    await wrapper.setProps({ shell: { ...shell, editor: { name: 'a', text: 'kind: Pod' } } })
    await expect.poll(() => wrapper.text()).toContain('kind: Pod')
    expect(wrapper.find('.save').exists()).toBe(false)
    await wrapper.setProps({ shell })
    expect(wrapper.find('textarea').exists()).toBe(true)
  })

  it('shows earlier output on request', async () => {
    const { type, answer, printed, wrapper } = mountCommandLine()
    await type('ls', 'Enter')
    printed.value = [{ text: 'web.yaml', isError: false }]
    await answer(0)
    await type('pwd', 'Enter')
    await answer(0)
    expect(wrapper.get('[role=log]').text()).not.toContain('web.yaml')
    await wrapper.get('.scrollback').trigger('click')
    expect(wrapper.get('[role=log]').text()).toMatch(/ls.*web\.yaml.*pwd/s)
  })
})

describe('object editor', () => {
  it('saves on submit and shows a validation error', async () => {
    const requests: unknown[] = []
    const ask = async (name: string, argument: unknown) => {
      if (name === 'fields') return { replicas: '3', image: 'nginx' }
      requests.push(argument)
      return requests.length === 1 ? 'must not be negative' : undefined
    }
    const card = 'Deployment/web'
    const wrapper = mount(ObjectEditor, {
      props: {
        parts: new Map([[card, { id: card, x: 0, y: 0, w: 100, h: 50 }]]) as never,
        width: 868,
        t: getInteractiveMessages('en'),
        ask: ask as never,
      },
    })
    await wrapper.get('.card-button').trigger('click')
    await flushPromises()
    for (const value of ['-1', '4']) {
      await wrapper.get('input').setValue(value)
      await wrapper.get('form').trigger('submit')
      await flushPromises()
      expect(requests.at(-1)).toEqual({ card, field: 'replicas', value })
      expect(wrapper.find('[role=alert]').exists()).toBe(value === '-1')
    }
    expect(wrapper.find('form').exists()).toBe(false)
    expect(requests).toHaveLength(2)
  })
})
