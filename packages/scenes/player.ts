/** The composables that connect a scene to its slide. */
export { useFitScale } from './src/player/useFitScale.ts'
export { useSceneSteps } from './src/player/useSceneSteps.ts'
export { useSceneWarnings } from './src/player/useSceneWarnings.ts'
export type { SimulationRequest } from './src/player/useSimulatedScene.ts'
export { useSimulatedScene } from './src/player/useSimulatedScene.ts'
