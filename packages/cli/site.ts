/** Adds a page to a site. */
export { writeServiceWorker } from './src/build/site/generate-service-worker.ts'
export { writePreviewImage } from './src/build/site/link-preview-images.ts'
export { createPageConfig } from './src/build/site/page-config.ts'
export { renderSiteHeader } from './src/build/site/render-site-header.ts'
export { getLocalizedPageName, PLAYGROUND_FOLDER } from './src/build/site/site-paths.ts'
export type { Site, SiteDeck } from './src/build/site/site.ts'
export { getHomePath } from './src/build/site/site.ts'
