import type { StepPlayer, StepView } from '#client/pictures'
import type { SceneFile } from './mount-animation.ts'
import styles from '../../../scenes/src/player/cluster-view.css?inline'
import { mountAnimation } from './mount-animation.ts'
import { mountControls } from './mount-controls.ts'

// Before the page's styles, which override these.
document.querySelector('style')!.before(Object.assign(document.createElement('style'), { textContent: styles }))

/** Mounts a scene from its JSON file, with its controls if it has any. */
export function mountScene(container: HTMLElement, file: unknown, player: StepPlayer): StepView {
  const scene = file as SceneFile
  const root = player.figure.querySelector<HTMLElement>('.scene-controls > [data-language]')

  return root ? mountControls({ root, container, scene, player }) : mountAnimation(container, scene)
}
