/** The control panel, without the simulator. */
export { isRefusal, mountControlPanel, renderControlPanel } from './src/controls/control-panel.ts'
export { createControls } from './src/controls/create-controls.ts'
