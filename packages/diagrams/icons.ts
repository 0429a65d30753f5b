/** Finds and packs icons, in Node. */
export { findIcon } from './src/drawings/find-icon.ts'
export type { DiagramIcons, PackIcon } from './src/mermaid/pack-icons.ts'
export { getPackageName, listPackIcons } from './src/mermaid/pack-icons.ts'
