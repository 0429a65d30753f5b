import { computed, watch } from 'vue'
import { checkCaptions } from '../frames/replace-captions.ts'

interface WarnedScene {
  drawings: readonly unknown[]
  warnings?: readonly string[] | undefined
}

/** A PDF with clicks mounts a slide once per page, and a slider repeats its warnings. */
const logged = new Set<string>()

/** Logs a scene's warnings to the browser's console, which is the only place for those about variables. */
export function useSceneWarnings(
  getScene: () => WarnedScene | undefined,
  props: { name: string; captions?: unknown },
): void {
  const lines = computed(() => {
    const scene = getScene()
    if (!scene) return []

    const warnings = [...(scene.warnings ?? []), ...checkCaptions(props.captions, scene.drawings.length)]
    return warnings.map(warning => `[podium] ${props.name}: ${warning}`)
  })

  function logNewLines(): void {
    for (const line of lines.value) {
      if (!logged.has(line)) console.warn(line)
      logged.add(line)
    }
  }
  watch(lines, logNewLines, { immediate: true })
}
