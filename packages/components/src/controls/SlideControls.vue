<script setup lang="ts">
import type { StepDrawing } from '#scenes/shapes'
import type { ControlledScene, ControlsOptions, ControlState } from '#scenes/slide'
import type { PanelStatus } from './control-panel.ts'
import type { DrawnChange } from './draw-change.ts'
import {
  computed,
  onBeforeUnmount,
  onMounted,
  onUnmounted,
  ref,
  shallowRef,
  useTemplateRef,
  watch,
  watchEffect,
} from 'vue'
import { getMessages } from '#client/messages'
import { startTypeAhead } from '#live/prompt'
import { isRefusal, mountControlPanel, renderControlPanel } from './control-panel.ts'
import { createControls } from './create-controls.ts'
import { useCommandField } from './useCommandField.ts'
import { useSharedControls } from './useSharedControls.ts'
import './control-panel.css'

/** Lets a viewer or the presenter change the scene on the current slide. The first change loads the simulator. */
const props = defineProps<{
  options: ControlsOptions
  /** Identifies the scene in the deck. */
  id: string
  /** The scene as written. */
  drawings: StepDrawing[]
  slideStep: number
  language: string
  /** On a portrait phone, the controls go below the slide. */
  isPortrait: boolean
  /** The scene's scale in its box. */
  zoom: number
}>()
const emit = defineEmits<{ update: [scene: ControlledScene | undefined]; terminal: [] }>()
/** Asks to open the controls, which may not have loaded yet. */
const isRequested = defineModel<boolean>('isRequested')

const OPEN_CLASS = 'with-scene-controls'

const t = getMessages('scene-controls', props.language)
const controls = createControls(props.options)
const panelHtml = renderControlPanel(controls, t)

const shared = useSharedControls(props.id, () => props.slideStep)
const isOpen = computed(() => shared.value !== undefined)
const state = computed(() => shared.value?.state)

const change = shallowRef<DrawnChange>()
const status = ref<PanelStatus>('idle')
const stepCount = computed(() => change.value?.drawings.length ?? props.drawings.length)
const step = computed(() => clampStep(shared.value?.step ?? change.value?.resultStep ?? props.slideStep))

const panelElement = useTemplateRef<HTMLElement>('panel-element')
const panel = computed(() => panelElement.value && mountControlPanel(panelElement.value, controls, applyChange))

function clampStep(target: number): number {
  return Math.max(Math.min(target, stepCount.value - 1), 0)
}

function go(target: number): void {
  if (shared.value) shared.value = { ...shared.value, step: clampStep(target) }
}

/** The last state that was set in this window. */
let ownState: ControlState | undefined

function setState(next: ControlState): void {
  ownState = next
  shared.value = { slideStep: props.slideStep, state: next, typed: panel.value?.input?.value }
}

async function simulate(next?: ControlState): Promise<DrawnChange | undefined> {
  if (!next || (next.length === 0 && !controls.continuesScene)) return undefined
  if (!change.value) status.value = 'loading'

  const { drawChange } = await import('./draw-change.ts')
  return drawChange(controls, next, props.language)
}

function handleError(error: Error): void {
  if (!isRefusal(error, controls)) {
    status.value = 'failed'
    return console.error(error)
  }

  // Only the window that made a change undoes it. A slower one would also undo what came after it.
  const isOwnChange = JSON.stringify(state.value) === JSON.stringify(ownState)
  status.value = isOwnChange ? 'refused' : 'idle'
  if (isOwnChange) setState(state.value!.slice(0, -1))
}

// Another window sends a new object with every step.
watch(
  () => JSON.stringify(state.value),
  async (_, __, onCleanup) => {
    let isStale = false
    onCleanup(() => (isStale = true))

    const result = await simulate(state.value).catch((error: Error) => error)
    if (isStale) return

    if (result instanceof Error) return handleError(result)

    change.value = result
    if (status.value !== 'refused') status.value = 'idle'
  },
  { immediate: true },
)

watchEffect(() => {
  const drawings = change.value?.drawings ?? (shared.value?.step === undefined ? undefined : props.drawings)
  const changed = drawings && { drawings, step: step.value, go }
  emit('update', isOpen.value ? { changed } : undefined)
})

// Otherwise the scene would show the changes again when it returns from the terminal.
onBeforeUnmount(() => emit('update', undefined))

watchEffect(() => panel.value?.update(state.value ?? []))
watchEffect(() => panel.value?.setStatus(status.value))

const fieldListeners = useCommandField(panel, shared)

function applyChange(next: ControlState): void {
  status.value = 'idle'
  setState(next)
}

function toggle(): void {
  if (isOpen.value) {
    shared.value = undefined
    return
  }

  if (controls.acceptsCommand) startTypeAhead()
  applyChange([])
}

watch(
  isRequested,
  () => {
    if (isRequested.value && !isOpen.value) toggle()
    isRequested.value = false
  },
  { immediate: true },
)

watchEffect(onCleanup => {
  document.documentElement.classList.toggle(OPEN_CLASS, isOpen.value)
  onCleanup(() => document.documentElement.classList.remove(OPEN_CLASS))
})

function closeOnEscape({ key }: KeyboardEvent): void {
  if (key === 'Escape' && isOpen.value) toggle()
}

onMounted(() => addEventListener('keydown', closeOnEscape, { capture: true }))
onUnmounted(() => removeEventListener('keydown', closeOnEscape, { capture: true }))
</script>

<template>
  <Teleport to="body" :disabled="!isPortrait">
    <div
      class="slide-controls"
      :class="{ open: isOpen, below: isPortrait }"
      :style="isPortrait ? undefined : { zoom }"
      v-on="fieldListeners"
      @pointerdown.stop
      @click.stop
    >
      <div class="control-actions toggle">
        <button v-if="isOpen" type="button" @click="emit('terminal')">
          {{ t('terminal') }}
        </button>
        <button type="button" :aria-expanded="isOpen" @click="toggle">
          {{ t(isOpen ? 'close' : 'open') }}
        </button>
      </div>
      <template v-if="isOpen">
        <!-- safe-html: renderControlPanel escapes its text -->
        <div ref="panel-element" class="panel" v-html="panelHtml" />
        <div class="control-actions steps">
          <button type="button" :aria-label="t('previous')" :aria-disabled="step === 0" @click="go(step - 1)">‹</button>
          <button type="button" :aria-label="t('next')" :aria-disabled="step >= stepCount - 1" @click="go(step + 1)">
            ›
          </button>
        </div>
      </template>
    </div>
  </Teleport>
</template>

<style scoped>
.control-actions {
  display: flex;
  gap: 6px;
}

/* The scene shrinks to `CONTROLLED_ZOOM`, which leaves a row below it and a column beside it. */
.slide-controls:not(.below) {
  --column-width: 144px;

  position: absolute;
  inset: 0 auto auto 0;
  width: 868px;
  height: 434px;
  pointer-events: none;

  > * {
    position: absolute;
    z-index: 2;
    right: 0;
    pointer-events: auto;
  }

  :deep(:is(button, output, input)) {
    font-size: 18px;
  }

  /* In the slide's corner, above the title. */
  .toggle {
    position: fixed;
    top: 3px;
    right: var(--margin);
  }

  .toggle button {
    position: relative;
    min-width: var(--column-width);
    min-height: 32px;
    font-size: 22px;
  }

  /* A larger target for a finger. It reaches over the end of a long title. */
  @media (pointer: coarse) {
    .toggle button::before {
      content: '';
      position: absolute;
      inset: -4px 0 -16px;
    }
  }

  .panel {
    bottom: 0;
    left: 0;
  }

  /* A second row would cover the caption, so long names scroll. */
  :deep(:is(.control-panel, fieldset > div)) {
    flex-wrap: nowrap;
  }

  :deep(fieldset:has(output)),
  :deep(fieldset button) {
    flex: none;
  }

  /* Many nodes get low rows, which a mouse wheel scrolls. */
  :deep(.control-panel fieldset > div:has(> :nth-child(7))) {
    flex-wrap: wrap;
    max-height: 72px;
    margin-bottom: -12px;

    button {
      min-height: 24px;
      font-size: 16px;
    }
  }

  /* A message covers the labels instead of the caption. */
  :deep(.control-panel > p:not(:empty)) {
    bottom: 48px;
  }

  :deep(.actions) {
    position: absolute;
    right: 0;
    bottom: calc(100% + 10px);
    flex-flow: column;
    gap: 6px;
    width: var(--column-width);

    button {
      width: 100%;
      padding: 3px 4px;
      overflow-wrap: anywhere;
      white-space: normal;
    }
  }

  .steps {
    top: 8px;
    width: var(--column-width);
  }

  .steps button {
    flex: 1;
  }
}

.slide-controls .steps button {
  font-size: 24px;
}

/* In the touch toolbar's upper row, which the open controls cover. */
.below {
  position: fixed;
  z-index: 21;
  right: 60px;
  bottom: calc(58px + env(safe-area-inset-bottom));
}

.below.open {
  inset-inline: 0;
  display: grid;
  grid-template: 'panel panel' 'steps toggle' / 1fr auto;
  max-height: max(100dvh - var(--caption-end, 50dvh) - 58px, 180px);
  padding: 4px 16px;
  overflow-y: auto;
  /* Or a new message would be added out of view. */
  overflow-anchor: none;
  background: var(--paper);

  .panel {
    grid-area: panel;
    margin-bottom: 8px;
  }

  /* Above the panel, a message would be clipped. */
  :deep(.control-panel > p:not(:empty)) {
    position: static;
    order: -1;
  }

  .steps {
    grid-area: steps;
  }

  .toggle {
    grid-area: toggle;
  }
}
</style>
