import type { ReadingExtension } from '../../extension.ts'
import { setupScenes } from '../reading-view/scene-players.ts'
import '../view/cluster-view.css'

const extension: ReadingExtension = { setupScenes }

export default extension
