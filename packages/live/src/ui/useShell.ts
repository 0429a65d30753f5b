import type { ClusterClient } from './cluster-client.ts'
import type { OutputLine, ShellState } from './protocol.ts'
import { ref, shallowRef } from 'vue'
import { getLatinKey } from '#client/keys'
import { applyCompletion } from '../apply-completion.ts'

/** Matches a manifest that was pasted without a command. */
const RE_MANIFEST = /^(?:---|apiVersion:|kind:)/
/** Matches a command that still needs its manifest (`-f -`). */
const RE_READS_STDIN = /^[^\n|<]*\s-f\s*-\s*$/

const MAX_SCROLLBACK_COMMANDS = 50

/** An earlier command and its output. */
export interface ScrollbackEntry {
  command: string
  printed: readonly OutputLine[]
}

/** Whether Enter starts a new line: after a backslash or an operator, or in a here-document that isn't closed. */
function isIncomplete(text: string): boolean {
  const [, , delimiter] = /(?<!<)<<-?\s*(['"]?)(\w+)\1/.exec(text.split('\n')[0]!) ?? []
  return delimiter ? !text.split('\n').some(line => line.trim() === delimiter) : /(?:\\|\||&&)$/.test(text)
}

/** Shell-style key handling with type-ahead: commands entered while another runs are queued. */
export function useShell({ ask, printed }: Pick<ClusterClient, 'ask' | 'printed'>) {
  const typed = ref('')
  const command = ref('')
  const queued = ref<readonly string[]>([])
  /** Completions for the last word. */
  const completions = ref<readonly string[]>([])
  const isRunning = ref(false)
  const isOpen = ref(false)
  const scrollback = shallowRef<readonly ScrollbackEntry[]>([])
  const commandCount = ref(0)
  const history: string[] = []
  let historyIndex = 0
  /** Keys pressed during a completion, which are replayed after it. */
  let bufferedKeys: string[] | undefined

  function archiveOutput() {
    if (!command.value) return
    scrollback.value = [...scrollback.value, { command: command.value, printed: printed.value }].slice(
      -MAX_SCROLLBACK_COMMANDS,
    )
  }

  async function enter() {
    const text = typed.value.trim()
    if (!text) return
    if (RE_READS_STDIN.test(text)) {
      typed.value = `${text}\n`
      return
    }
    // An empty line gives up on the continuation.
    if (!RE_MANIFEST.test(text) && isIncomplete(text) && !typed.value.endsWith('\n\n')) {
      typed.value += '\n'
      return
    }
    const line = RE_MANIFEST.test(text) ? `kubectl apply -f -\n${text}` : text
    history.push(line)
    historyIndex = history.length
    typed.value = ''
    if (line === 'clear') {
      clear()
      return
    }
    queued.value = [...queued.value, line]
    if (isRunning.value) return
    isRunning.value = true
    for (let next = queued.value[0]; next; next = queued.value[0]) {
      queued.value = queued.value.slice(1)
      archiveOutput()
      commandCount.value += 1
      command.value = next
      printed.value = []
      isOpen.value = true
      await ask('type', next)
    }
    isRunning.value = false
  }

  function clear() {
    scrollback.value = []
    command.value = ''
    printed.value = []
    isOpen.value = false
  }

  function moveInHistory(step: number) {
    historyIndex = Math.min(Math.max(historyIndex + step, 0), history.length)
    typed.value = history[historyIndex] ?? ''
  }

  /** Completes the last word as far as it is unambiguous, and lists the alternatives. */
  async function complete() {
    bufferedKeys = []
    const matches = await ask('complete', typed.value)
    typed.value = applyCompletion(typed.value, matches)
    completions.value = matches.length > 1 ? matches : []
    const keys = bufferedKeys
    bufferedKeys = undefined
    keys.forEach(press)
  }

  const keyActions: Readonly<Record<string, () => unknown>> = {
    Tab: complete,
    Enter: enter,
    ArrowUp: () => moveInHistory(-1),
    ArrowDown: () => moveInHistory(1),
    Backspace: () => (typed.value = typed.value.slice(0, -1)),
  }

  function press(key: string) {
    if (bufferedKeys) {
      bufferedKeys.push(key)
      return
    }
    completions.value = []
    if (keyActions[key]) keyActions[key]()
    else typed.value += key
  }

  /** At an empty prompt, Tab moves the focus. In a manifest, the arrow keys move the caret. */
  function shouldHandle(key: string): boolean {
    return key === 'Tab'
      ? bufferedKeys !== undefined || typed.value.trim() !== ''
      : !(key.startsWith('Arrow') && typed.value.includes('\n'))
  }

  const interrupt = () => void ask('interrupt')

  function onKey(event: KeyboardEvent) {
    const { key, altKey, ctrlKey, metaKey, shiftKey } = event
    const isCharacter = key.length === 1 && !altKey && !ctrlKey && !metaKey
    const isHandled = key in keyActions && !(shiftKey && key !== 'Backspace') && shouldHandle(key)
    if (ctrlKey && getLatinKey(event) === 'c' && isRunning.value) {
      event.preventDefault()
      interrupt()
    }
    // Characters and Backspace are left to the browser, which knows the caret position.
    else if (bufferedKeys ? isCharacter || isHandled : isHandled && key !== 'Backspace') {
      event.preventDefault()
      press(key)
    } else {
      completions.value = []
      isOpen.value &&= !isCharacter
    }
  }

  /** Applies terminal state from another window. */
  function show(shell: ShellState) {
    if (!shell.asked) scrollback.value = []
    else if (shell.commandCount !== commandCount.value) archiveOutput()
    commandCount.value = shell.commandCount ?? 0
    typed.value = shell.typed
    command.value = shell.asked
    printed.value = [...shell.printed]
    queued.value = shell.ahead
    isOpen.value = shell.isOpen
  }

  return {
    typed,
    command,
    scrollback,
    commandCount,
    queued,
    completions,
    isRunning,
    isOpen,
    onKey,
    enter,
    interrupt,
    clear,
    show,
  }
}
