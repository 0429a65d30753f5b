/** The illustrations that show nodes as jars. Copies of the released `NodeJars.vue` import this path. */
export { drawNoRoom } from './node-jars/draw-no-room.ts'
export { drawNodeChoice } from './node-jars/draw-node-choice.ts'
export { drawNodeQuestion } from './node-jars/draw-node-question.ts'
export { drawRoomAtNight } from './node-jars/draw-room-at-night.ts'
