import { AsyncLocalStorage } from 'node:async_hooks'

const isForbidden = new AsyncLocalStorage<true>()

/** Runs work that may use a browser, but must not install one. */
export const withoutBrowserInstall = <T>(work: () => T): T => isForbidden.run(true, work)

export const canInstallBrowser = (): boolean => !isForbidden.getStore()
