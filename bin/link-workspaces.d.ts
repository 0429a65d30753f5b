export function linkWorkspaces(root: string, nodeModules?: string): void
