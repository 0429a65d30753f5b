import type { SceneExtras } from '#cli/markup'
import type { Language } from '#client/translate'
import { getMessages } from '#client/messages'
import { createControls, renderControlPanel } from '#components/controls'
import { loadControlsOptions } from '../vite/load-controls-options.ts'
import { writeSimulator } from './write-simulator.ts'

/** Renders the controls for mount-controls.ts. Returns undefined if the scene has none. */
export async function renderSceneControls(
  name: string,
  input: unknown,
  language: Language,
): Promise<Pick<SceneExtras, 'controlsHtml' | 'controlsOptions' | 'writeFiles'> | undefined> {
  const options = await loadControlsOptions(name, input)
  if (!options) return undefined

  const panel = renderControlPanel(createControls(options), getMessages('scene-controls', language))
  const controlsHtml = `<div data-language="${language}">${panel}</div>`
  return { controlsHtml, controlsOptions: options, writeFiles: writeSimulator }
}
