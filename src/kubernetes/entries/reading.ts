import type { ReadingExtension } from '../../extension.ts'
import '../view/cluster-view.css'

const extension: ReadingExtension = {
  // The first screen doesn't wait for the animation code.
  loadSceneView: () => import('../reading-view/mount-scene.ts'),
}

export default extension
