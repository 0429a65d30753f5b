/** Finds a project's config, components and diagrams. */
export { findComponentFile, showsStepCaptions } from './src/component-files.ts'
export { findProjectConfig } from './src/deck/project-config.ts'
export { findIllustrationFile, getIllustrationName, RE_DEFINITION } from './src/illustration-files.ts'
export { getInstallationHash } from './src/installation-hash.ts'
export { findNamedDiagram, listDiagramFiles } from './src/named-diagrams.ts'
