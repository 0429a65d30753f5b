import type { LineProblem } from './collected-content.ts'
import type { TagArguments } from './tag-arguments.ts'

const RE_TAG_START = /<(?=[a-z])/gi

/**
 * Components without a directive, except those whose names other sites use too, such as `Diagram`. The list only words a
 * warning, so it needn't have every illustration.
 */
const OTHER_COMPONENTS = new Set([
  'BareMetal',
  'CloudControllers',
  'ClusterInfo',
  'ClusterMap',
  'ClusterStrand',
  'ControlLoop',
  'ControlPlaneOutage',
  'EtcdKeys',
  'EtcdQuorum',
  'ExamPaths',
  'FirstCard',
  'FiveChecks',
  'FourWords',
  'LandscapeLayers',
  'MarkedFile',
  'NodeJars',
  'OrderOrGoal',
  'PodStartup',
  'PowerCut',
  'ServiceAddress',
  'SixPictures',
  'StaticPods',
  'TerminalSession',
  'UsageOrRequests',
  'WhoRunsWhat',
  'WrongChain',
])

const CUSTOM_SLIDE_FIX = 'put the tag in a custom slide: <!-- slide: file NAME.slide.md -->'

/** Other sites have a `<Scene>` too, so a tag counts only with the prop that Podium's requires. */
function findDirective(name: string, { named }: TagArguments): string | undefined {
  if (name === 'EtcdWatch' || name === 'etcd-watch') return 'scene etcd-watch'
  if (name === 'SchedulerDecision' || name === 'scheduler-decision') return 'scene scheduler-decision'
  if (name === 'Scene' && named.has('name')) return `scene ${named.get('name')}`
  if (name === 'PracticeTask' && named.has('id')) return `exercise ${named.get('id')}`
  return undefined
}

/** Returns the warning for one of Podium's components in an article, or undefined for any other tag. */
export function describePodiumTag(name: string, args: TagArguments): string | undefined {
  const problem = `<${name}> is left out: an article can't use components`
  const directive = findDirective(name, args)
  if (directive) return `${problem}. Write <!-- slide: ${directive} -->, or ${CUSTOM_SLIDE_FIX}`

  return OTHER_COMPONENTS.has(name) ? `${problem}. To show it, ${CUSTOM_SLIDE_FIX}` : undefined
}

/** Drops the problems of tags in private text, which no slide would show anyway. */
export function filterPublicProblems(
  problems: LineProblem[],
  body: string,
  readPublicLines: (markdown: string) => string[],
): LineProblem[] {
  if (problems.length === 0) return problems

  // A removed tag belongs to no block, so it is read as text.
  const tagLines = new Set(problems.map(({ line }) => line))
  const lines = body.split('\n').map((text, line) => (tagLines.has(line) ? text.replace(RE_TAG_START, '') : text))
  const publicLines = readPublicLines(lines.join('\n'))

  return problems.filter(({ line }) => publicLines[line] !== '')
}
