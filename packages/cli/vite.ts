/** Builds with Vite, and the plugins that every page needs. */
export { copyCachedBuild } from './src/build/cached-build.ts'
export { buildForProduction } from './src/build/production-build.ts'
export { createMessageCatalogsPlugin } from './src/slidev/message-catalogs-plugin.ts'
export { LICENSES_FILE } from './src/slidev/strip-unused-client.ts'
export { createYamlMessagesPlugin } from './src/slidev/yaml-messages-plugin.ts'
