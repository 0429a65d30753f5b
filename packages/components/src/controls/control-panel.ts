/** Renders a scene's controls without a framework. The styles are in control-panel.css. */
import type { ControlButton, ControlGroup, ControlState, SceneControls } from '#scenes/slide'
import { escapeHtml } from '#client/text'

type FormatMessage = (key: string, params?: Record<string, string>) => string

/** `refused` is for a command that the field doesn't run. */
export type PanelStatus = 'idle' | 'loading' | 'failed' | 'refused'

export interface ControlPanel {
  /** The command field, if the controls have one. */
  input: HTMLInputElement | null
  update: (state: ControlState) => void
  setStatus: (status: PanelStatus) => void
}

const RESET = 'reset'
const EXAMPLE_COMMAND = 'kubectl annotate pod B owner=sam'
const RE_PROMPT = /^\$\s+/

function listActions(controls: SceneControls, state: ControlState): ControlButton[] {
  return [...controls.listActions(state), { label: RESET, change: state.length > 0 ? RESET : undefined }]
}

/** A disabled button would lose the focus, so this uses `aria-disabled`. */
function renderItem(item: ControlButton | string, t: FormatMessage): string {
  if (typeof item === 'string') return `<output>${escapeHtml(item)}</output>`

  const { label, params, text, isPressed, change } = item
  const name = label && text ? ` aria-label="${escapeHtml(t(label))}"` : ''
  const pressed = isPressed === undefined ? '' : ` aria-pressed="${isPressed}"`
  const content = escapeHtml(text ?? t(label!, params))
  return `<button type="button"${name}${pressed} aria-disabled="${!change}">${content}</button>`
}

function renderGroup({ label, items }: ControlGroup, t: FormatMessage): string {
  const content = items.map(item => renderItem(item, t)).join('')
  return `<fieldset><legend>${escapeHtml(t(label))}</legend><div>${content}</div></fieldset>`
}

function renderCommandField(t: FormatMessage): string {
  const input =
    `<input type="text" name="command" placeholder="${EXAMPLE_COMMAND}" enterkeyhint="go" ` +
    'autocomplete="off" autocapitalize="off" autocorrect="off" spellcheck="false">'
  return `<form><label><span>${escapeHtml(t('command'))}</span>${input}</label><button>${escapeHtml(t('run'))}</button></form>`
}

/** Returns the markup of the controls before any change. */
export function renderControlPanel(controls: SceneControls, t: FormatMessage): string {
  const groups = controls.listGroups([]).map(group => renderGroup(group, t))
  const field = controls.acceptsCommand ? renderCommandField(t) : ''
  const actions = listActions(controls, []).map(action => renderItem(action, t))
  const messages = ['loading', 'failed', 'refused'].map(key => `data-${key}="${escapeHtml(t(key))}"`)

  return (
    `<div class="control-panel" role="group" aria-label="${escapeHtml(t('title'))}">${groups.join('')}${field}` +
    `<div class="actions">${actions.join('')}</div><p role="status" ${messages.join(' ')}></p></div>`
  )
}

/** Operates the markup from `renderControlPanel`. Its elements are updated in place, so the focus stays. */
export function mountControlPanel(
  root: Element,
  controls: SceneControls,
  onChange: (state: ControlState) => void,
): ControlPanel {
  const elements = root.querySelectorAll<HTMLElement>('.control-panel :is(button[type=button], output)')
  const message = root.querySelector<HTMLElement>('.control-panel [role=status]')!
  const input = root.querySelector<HTMLInputElement>('.control-panel input')
  let state: ControlState = []
  let isCommandRefused = false

  /** A refused command stays in the field with its message, also if the simulator finishes loading meanwhile. */
  function setStatus(status: PanelStatus): void {
    message.textContent = message.dataset[isCommandRefused ? 'refused' : status] ?? ''
  }

  function clearStatus(): void {
    isCommandRefused = false
    setStatus('idle')
  }

  function applyChange(change: string): void {
    clearStatus()
    onChange(change === RESET ? [] : [...state, change])
  }

  function updateItem(item: ControlButton | string, element: HTMLElement): void {
    if (typeof item === 'string') {
      // An output is a live region, which would repeat an unchanged value.
      if (element.textContent !== item) element.textContent = item
      return
    }

    element.setAttribute('aria-disabled', String(!item.change))
    if (item.isPressed !== undefined) element.setAttribute('aria-pressed', String(item.isPressed))
    element.onclick = () => item.change && applyChange(item.change)
  }

  function submitCommand(event: Event): void {
    event.preventDefault()
    const command = input!.value.trim().replace(RE_PROMPT, '')
    if (!command) return

    isCommandRefused = !controls.acceptsCommand!(command)
    if (isCommandRefused) return setStatus('refused')

    input!.value = ''
    applyChange(command)
  }

  if (input) {
    input.form!.onsubmit = submitCommand
    input.oninput = clearStatus
  }

  return {
    input,
    update(newState) {
      state = newState
      const items = [...controls.listGroups(state).flatMap(group => group.items), ...listActions(controls, state)]
      items.forEach((item, index) => updateItem(item, elements[index]!))
    },
    setStatus,
  }
}

/** Whether the scene refused the last change, which must then be undone. The class is in the simulator's bundle. */
export function isRefusal(error: unknown, controls: SceneControls): boolean {
  return controls.acceptsCommand !== undefined && error instanceof Error && error.name === 'SceneInputError'
}
