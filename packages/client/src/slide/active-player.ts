import type { Ref } from 'vue'
import { computed, shallowRef, watch } from 'vue'

/** Playback controls of a scene. */
export interface PlayerControls {
  readonly playing: boolean
  /** Multiple of normal speed. */
  readonly speed: number
  toggle: () => void
  nextSpeed: () => void
  /** Starts interactive mode at this step, if it has a cluster. */
  readonly take: (() => void) | undefined
}

const players = shallowRef<readonly PlayerControls[]>([])

/** The current slide's scene player, if any. */
export const activePlayer = computed(() => players.value.at(-1))

/** Exposes a player to the touch toolbar while `isEnabled` is true and the component is mounted. */
export function registerPlayer(player: PlayerControls, isEnabled: Ref<boolean>): void {
  watch(
    isEnabled,
    (enabled, _, onCleanup) => {
      if (!enabled) return
      players.value = [...players.value, player]
      onCleanup(() => (players.value = players.value.filter(other => other !== player)))
    },
    { immediate: true },
  )
}
