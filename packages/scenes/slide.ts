/** What a slide knows about its scene without playing it. */
export { DEFAULT_CHECKPOINT } from './src/frames/default-checkpoint.ts'
export { isCaptionedExample, markOwnCaptions } from './src/frames/mark-own-captions.ts'
export { MAX_CLICKS } from './src/frames/max-clicks.ts'
export { getMaxSteps, isLabInput, isReactiveScene, MAX_LAB_STEPS } from './src/frames/reactive-scenes.ts'
export { checkCaptions, replaceCaptions } from './src/frames/replace-captions.ts'
export {
  getCheckpointNames,
  getScenesToPlay,
  isSinglePartInput,
  limitToOwnPart,
  omitSinglePart,
  SINGLE_PART_INPUT,
} from './src/frames/scene-sequences.ts'
export { listStepCandidates } from './src/migrations/moved-steps.ts'
export type {
  ControlButton,
  ControlGroup,
  ControlsOptions,
  ControlState,
  SceneControls,
  SchedulerOptions,
} from './src/player/controls-types.ts'
export type { ControlledScene, LiveSceneLoader, SceneProblem } from './src/player/scene-registry.ts'
export { addScene, browserSimulator, findScene, liveSceneLoaders } from './src/player/scene-registry.ts'
