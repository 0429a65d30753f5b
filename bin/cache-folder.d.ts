export function getCacheFolder(root: string): string | undefined
export const TEMPORARY_PREFIX: string
