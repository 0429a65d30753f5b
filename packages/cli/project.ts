/** Finds a project's config, components and diagrams. */
export { findProjectConfig } from './src/build/deck/project-config.ts'
export { findComponentFile } from './src/component-files.ts'
export { getInstallationHash } from './src/installation-hash.ts'
export { DIAGRAM_FOLDERS, findNamedDiagram } from './src/named-diagrams.ts'
