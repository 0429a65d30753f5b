export const OUTLINE_SUFFIX = '.outline.md'

export function hasOutlineName(file: string): boolean {
  return file.toLowerCase().endsWith(OUTLINE_SUFFIX)
}
