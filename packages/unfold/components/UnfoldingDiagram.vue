<script setup lang="ts">
import type { ClicksInfo } from '@slidev/types'
import type { UnfoldAnimation } from '../src/animation-types.ts'
import type { MermaidSettings } from '../src/mermaid-config.ts'
import type { AvailableSize } from '../src/scale-to-fit.ts'
import type { DiagramElements } from '../src/svg-elements.ts'
import { configs, useDarkMode, useIsSlideActive, useNav, useSlideContext } from '@slidev/client'
import mermaid from 'mermaid/dist/mermaid.esm.mjs'
import { computed, onMounted, onUnmounted, ref, shallowRef, useAttrs, useId, useTemplateRef, watch } from 'vue'
import setups from '#slidev/setups/mermaid'
import { applyColourScheme } from '../src/colours.ts'
import { onClicksReady } from '../src/register-clicks.ts'
import { isNativeDiagram, renderUnfoldingDiagram } from '../src/render.ts'
import { getAvailableSize, scaleToFit } from '../src/scale-to-fit.ts'
import { showStep } from '../src/show-step.ts'

const props = defineProps<{
  code: string
  /** The highlights of each click, as JSON. */
  animationJson: string
  /** As in Slidev: a factor on Mermaid's size. Without it, the diagram fills the free space. */
  scale?: number
  /** The first click, as for `v-click`. */
  at?: string | number
  /** Never rotates the diagram to enlarge it. */
  keepDirection?: boolean
}>()

const animation: UnfoldAnimation = JSON.parse(props.animationJson)
const id = `unfold${useId().replace(/\W/g, '')}`
const host = useTemplateRef<HTMLElement>('host')
const elements = shallowRef<DiagramElements>()
const errorMessage = ref('')

const { $clicksContext, $renderContext } = useSlideContext()
const { isPrintMode, isPrintWithClicks } = useNav()
const isActive = useIsSlideActive()
const { isDark } = useDarkMode()

// Slidev needs the click count before anything is rendered.
const clicks = shallowRef<ClicksInfo | null>(null)
onClicksReady($clicksContext, defaultAt => {
  if (animation.steps.length < 2) return
  clicks.value = $clicksContext.calculateSince(props.at ?? defaultAt, animation.steps.length - 1)
  $clicksContext.register(id, clicks.value)
})
onUnmounted(() => $clicksContext.unregister(id))

const isWhole = computed(() => {
  const { current, total, isMounted } = $clicksContext
  // `clicks: N` in the front matter can end the slide before the diagram's last step.
  const isCutShort = isMounted && current >= total && total < (clicks.value?.max ?? 0)
  return isCutShort || $renderContext.value === 'overview' || (isPrintMode.value && !isPrintWithClicks.value)
})
const step = computed(() => (isWhole.value ? 'whole' : Math.max(0, (clicks.value?.currentOffset.value ?? -1) + 1)))

function fit(): void {
  if (host.value && elements.value && props.scale === undefined) scaleToFit(host.value, elements.value.svg)
}
// Resizing inside the callback would make the browser report an observer loop.
const observer = new ResizeObserver(() => requestAnimationFrame(fit))

const attributes = useAttrs()

/** As in Slidev: the deck's `setup/mermaid.ts`, then the fence's options. */
async function loadSettings(): Promise<MermaidSettings> {
  const settings: MermaidSettings = {}
  for (const setup of setups) Object.assign(settings, await setup())
  const known = mermaid.mermaidAPI.defaultConfig
  const options = Object.fromEntries(Object.entries(attributes).filter(([name]) => name in known))
  return { ...settings, ...options }
}

let renderCount = 0
/** Measured once, so that a new colour scheme keeps the layout. */
let room: AvailableSize | undefined

async function render(): Promise<void> {
  const container = host.value
  if (!container) return
  const count = ++renderCount
  // Upcoming slides are mounted but have no size, so render off screen, where text can be measured.
  const offscreen = document.body.appendChild(document.createElement('div'))
  offscreen.style.cssText = 'position: fixed; left: -9999px; top: 0; visibility: hidden'
  try {
    const colours = applyColourScheme(container, isDark.value, configs.themeConfig?.diagrams)
    const [settings] = await Promise.all([loadSettings(), document.fonts.ready])
    if (elements.value && !isNativeDiagram(props.code, settings)) return
    const root = offscreen.attachShadow({ mode: 'open' })
    const rendered = await renderUnfoldingDiagram(mermaid, root, props.code, animation, {
      ...(room ??= getAvailableSize(container, configs)),
      id,
      font: getComputedStyle(container).fontFamily,
      colours,
      settings,
      scale: props.scale,
      keepDirection: props.keepDirection || Boolean(configs.themeConfig?.keepDiagramDirection),
    })
    if (count !== renderCount) return
    const target = container.shadowRoot ?? container.attachShadow({ mode: 'open' })
    target.replaceChildren(...root.childNodes)
    elements.value = rendered
    showStep(rendered, step.value, 'none')
    fit()
    rendered.svg.classList.add('ready')
    observer.observe(container)
  } catch (error) {
    errorMessage.value = String(error)
  } finally {
    offscreen.remove()
  }
}

onMounted(render)
onUnmounted(() => observer.disconnect())

watch(isDark, render)
watch(step, (now, before) => {
  const isVisible = isActive.value && !isPrintMode.value && ['slide', 'presenter'].includes($renderContext.value!)
  const isInstant = !isVisible || matchMedia('(prefers-reduced-motion: reduce)').matches
  if (elements.value) showStep(elements.value, now, isInstant ? 'none' : now === Number(before) + 1 ? 'travel' : 'fade')
})
</script>

<template>
  <pre v-if="errorMessage">{{ errorMessage }}</pre>
  <div v-else ref="host" class="unfolding-diagram" :data-scaled="scale" data-waitfor="svg.ready" />
</template>
