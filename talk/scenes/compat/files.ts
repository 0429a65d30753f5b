/** Returns the path of a scene's script, relative to the project. Recordings share one script. */
export function sceneFile(name: string): string {
  return name === 'cluster-story' ? 'live/story/cluster-story.ts' : `scenes/${name}.ts`
}
