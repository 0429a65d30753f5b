/** The pictures that a stored slides.md can name, by their caption ID, and the tag that has replaced each. */
export const REDRAWN_PICTURES: ReadonlyMap<string, string> = new Map([
  ['ClusterStar', 'ClusterStrand view="whole"'],
  ['CoverArt', ''],
  ['EtcdKeys', 'EtcdKeys view="members"'],
  ['ExamOverview', 'ExamPaths view="roles"'],
  ['ExamPaths', 'ExamPaths view="roles"'],
  ['Landscape', 'LandscapeLayers'],
  ['SameDoor', 'ServiceAddress'],
  ['ThenAndNow', 'BareMetal'],
  ['ThenAndNow/market', 'BareMetal'],
  ['WorkerNode', 'PodStartup'],
])

/** The pictures whose steps changed under the same tag, with one list for each release. Add new lists at the end. */
export const REDRAWS_IN_PLACE = [
  // 0.15.0
  ['Scene/deployment-life', 'EtcdWatch', 'Scene/first-visit', 'CloudControllers', 'Street/answer', 'Street/morning'],
]
