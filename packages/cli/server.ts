/** Starts an HTTP server that answers only this machine. */
export type { LocalServer } from './src/build/local-server.ts'
export { startLocalServer } from './src/build/local-server.ts'
export { toRequestListener } from './src/build/request-listener.ts'
