/** Only slides and components with reactive props import this, so other decks are built without the simulator. */
import sceneMessages from 'virtual:scene-messages'
import { createPlayedScene } from '#scenes/register'
import { browserSimulator } from '#scenes/slide'

browserSimulator.simulate = async request => {
  const [{ simulateInBrowser }, { default: messages }] = await Promise.all([
    import('./simulate-in-browser.ts'),
    sceneMessages[request.language]!(),
  ])
  const data = await simulateInBrowser(request, messages)
  return 'problem' in data ? data : createPlayedScene(data)
}
