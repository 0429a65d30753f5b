/** Podium's folder. */
export const root: string

/** False in a clone. */
export const isPackage: boolean

export const cacheFolder: string

/** Caches V8's bytecode. It affects the whole thread, so library entry points don't call it. */
export function enableCompileCache(): void

/** The name of a source file's entry point in the bundle, such as `packages.cli.src.podium`. */
export function getEntryName(source: string): string

/** Returns the path of a source file's entry point in the bundle. A clone has none. */
export function findBundledEntry(source: string): string | undefined

/**
 * Imports one of the `ENTRIES` of scripts/bundle-config.ts: from the bundle in a package, and from source in a clone.
 * @param source absolute, or relative to Podium's folder
 * @param version in a clone, a new value evaluates the file again
 */
export function load<T>(source: string, version?: string): Promise<T>

/**
 * Returns a Slidev setup function that calls one in packages/cli/src/slidev/setup/. Slidev loads its setup files with jiti, which
 * would compile all their imports with Babel, and evaluate them again for each file and each save.
 */
export function createSetup(name: string): (...args: unknown[]) => Promise<unknown>
