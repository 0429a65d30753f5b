import type { ClientExtension } from '#cli/extension'
import { syncInteractiveMode } from '../live/ui/interactive-sync.ts'
import { leaveSlide } from '../live/ui/session-store.ts'

const extension: ClientExtension = {
  syncWindows: syncInteractiveMode,
  leaveSlide,
  preload() {
    // A site gets the simulator only if one of its slides imports it.
    if (__DEV__) void import('../live/ui/lazy-components.ts').then(({ preloadLiveCluster }) => preloadLiveCluster())
  },
}

export default extension
