/** Draws nodes as jars, from plain data. The scheduler's charts and the talk's illustrations share it. */
export { drawJar } from './src/draw/jars/draw-jar.ts'
export { drawBlockPod, drawHexagonPod } from './src/draw/jars/draw-pod.ts'
export { drawInlineVerdict } from './src/draw/jars/jar-text.ts'
export type {
  Jar,
  JarLabel,
  JarLayout,
  JarLid,
  JarPart,
  JarPod,
  JarVerdict,
  PodColour,
} from './src/draw/jars/jar-types.ts'
export { layOutJars } from './src/draw/jars/layout.ts'
export { assignPodColours, DEFAULT_POD_COLOUR, NEUTRAL_POD_COLOUR } from './src/draw/jars/pod-colours.ts'
