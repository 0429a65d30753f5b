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
