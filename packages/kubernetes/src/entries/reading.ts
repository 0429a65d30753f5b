import type { ReadingExtension } from '#cli/extension'
import '../../../components/src/controls/control-panel.css'
import '../reading-view/scene-controls.css'

const extension: ReadingExtension = {
  // The first screen doesn't wait for the animation code.
  loadSceneView: () => import('../reading-view/mount-scene.ts'),
}

export default extension
