import type { ReadingExtension } from '../../extension.ts'
import { mountScene } from '../reading-view/mount-scene.ts'
import '../view/cluster-view.css'

const extension: ReadingExtension = { mountScene }

export default extension
