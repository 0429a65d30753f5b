/** Shares state between the windows of a presentation. Only Slidev's pages can import it. */
export { readAfterReload, saveForReload } from './src/slidev/window-sync/reload-storage.ts'
export { createTransport } from './src/slidev/window-sync/transport.ts'
