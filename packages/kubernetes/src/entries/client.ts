import type { ClientExtension } from '#cli/extension'
import { leaveSlide, syncInteractiveMode } from '#live/sessions'

const extension: ClientExtension = {
  syncWindows: syncInteractiveMode,
  leaveSlide,
  preload() {
    // A site gets the simulator only if one of its slides imports it.
    if (__DEV__) void import('#live/preload').then(({ preloadLiveCluster }) => preloadLiveCluster())
  },
}

export default extension
