/** Where a scene's script lies, from the project's folder: what was recorded is told by those who read it. */
export function sceneFile(name: string): string {
  return name === 'cluster-story' ? 'live/story/cluster-story.ts' : `scenes/${name}.ts`
}
