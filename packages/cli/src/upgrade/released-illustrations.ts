/** Up to 0.13.0, a drawing's file had no definition. These go with such a file, so they stay when Podium's is redrawn. */

/** The fields of each definition, as source code. */
const DEFINITIONS: Readonly<Record<string, string>> = {
  'bare-metal.ts': 'clicks: 1, portraitBox: [-2, 0, 624, 684], draw: drawBareMetal',
  'cloud-controllers.ts': 'clicks: 2, portraitBox: [-18, 16, 652, 668], draw: drawCloudControllers',
  'cluster-info.ts': 'clicks: 0, portraitBox: [0, 30, 560, 400], draw: drawClusterInfo',
  'control-loop.ts':
    'clicks: 3, portraitBox: [-2, 18, 564, 596], draw: (language, isPortrait, pods) => drawControlLoop(language, pods, isPortrait)',
  'control-plane-outage.ts': 'clicks: 3, portraitBox: [0, -90, 612, 522], draw: drawControlPlaneOutage',
  'etcd-keys.ts':
    'clicks: { default: 1, members: 2 }, portraitBox: [192, -116, 678, 504], draw: (language, isPortrait, { view }) => drawEtcdKeys(language, isPortrait, view)',
  'etcd-quorum.ts': 'clicks: 2, portraitBox: [0, 16, 632, 684], draw: drawEtcdQuorum',
  'exam-overview.ts': 'clicks: 0, portraitBox: [-2, 0, 540, 692], draw: drawExamOverview',
  'exam-paths.ts': 'clicks: 0, portraitBox: [286, -274, 584, 660], draw: drawExamPaths',
  'first-card.ts': 'clicks: 1, portraitBox: [-2, -30, 576, 542], draw: drawFirstCard',
  'five-checks.ts': 'clicks: 3, portraitBox: [0, 0, 560, 740], isFullBleed: true, draw: drawFiveChecks',
  'four-words.ts':
    'clicks: 3, portraitBox: [-48, 38, 506, 722], draw: (language, isPortrait) => drawFourWords(language, undefined, isPortrait)',
  'landscape-layers.ts': 'clicks: 1, portraitBox: [-2, 18, 608, 520], draw: drawCncfLandscape',
  'node-jars.ts':
    "clicks: { default: 0, verdicts: 1, choice: 2, 'no-room': 3, night: 1 }, portraitBox: [-2, -32, 610, 452], draw: drawNodeJars",
  'order-or-goal.ts': 'clicks: 2, portraitBox: [-28, -24, 464, 838], draw: drawOrderOrGoal',
  'pod-startup.ts': 'clicks: 3, portraitBox: [204, -184, 666, 660], draw: drawPodStartup',
  'power-cut.ts': 'clicks: 1, portraitBox: [-6, 30, 580, 550], draw: drawPowerCut',
  'same-door.ts': 'clicks: 2, portraitBox: [-8, 0, 624, 420], draw: drawSameDoor',
  'service-address.ts': 'clicks: 2, portraitBox: [-2, 10, 610, 646], draw: drawServiceAddress',
  'six-pictures.ts': 'clicks: 1, portraitBox: [0, 0, 574, 732], draw: drawSixPictures',
  'static-pods.ts': 'clicks: 1, portraitBox: [302, -254, 568, 634], draw: drawStaticPods',
  'then-and-now.ts':
    "clicks: { default: 1, market: 1 }, portraitBox: [-2, 0, 614, 452], draw: (language, isPortrait, { view }) => (view === 'market' ? __market.drawFrenchMarket : drawThenAndNow)(language, isPortrait)",
  'usage-or-requests.ts': 'clicks: 2, portraitBox: [-10, 26, 410, 724], draw: drawUsageOrRequests',
  'who-runs-what.ts': 'clicks: 2, portraitBox: [-2, 20, 644, 510], draw: drawWhoRunsWhat',
  'worker-node.ts': 'clicks: 3, portraitBox: [0, -112, 612, 614], draw: drawWorkerNode',
  'wrong-chain.ts': 'clicks: 2, portraitBox: [0, -4, 554, 712], draw: drawWrongChain',
}

/** What a definition needs besides its file's own functions. */
const HELPERS: Readonly<Record<string, string>> = {
  'node-jars.ts': `import * as __jars from './node-jars.ts'
import * as __snippets from '#snippets'
export function drawNodeJars(language, isPortrait, { tells = 'question', view }) {
  const stories = { 'choice': __jars.drawNodeChoice, 'no-room': __jars.drawNoRoom, 'night': __jars.drawRoomAtNight }
  if (tells !== 'question') return stories[tells](language, isPortrait)
  return __jars.drawNodeQuestion(language, __snippets.readDefaultNodes(), __snippets.readDefaultPod(), isPortrait, view)
}`,
  'then-and-now.ts': "import * as __market from './french-market.ts'",
}

const RE_DRAW_FUNCTION = /\bdraw[A-Z]\w+/g
const RE_DEFAULT_EXPORT = /^export default /m
const RE_DEFINITION_IMPORT = /^import \{[^}]*\bdefineIllustration\b/m

/** Adds what a drawing lacks if a merge kept the user's version of the file, or of its imports. */
export function addReleasedDefinition(source: string, fileName: string): string {
  const fields = DEFINITIONS[fileName] ?? ''
  const helpers = HELPERS[fileName] ?? ''
  const drawFunction = fields.match(RE_DRAW_FUNCTION)?.at(-1)
  // A user who renamed the function calls it from their own component.
  if (!drawFunction || !(source + helpers).match(RE_DRAW_FUNCTION)?.includes(drawFunction)) return source

  const lines = [source]
  if (!RE_DEFINITION_IMPORT.test(source)) lines.push("import { defineIllustration } from '#kubernetes/drawing'")
  if (!RE_DEFAULT_EXPORT.test(source)) lines.push(helpers, `export default defineIllustration({ ${fields} })`)
  return lines.join('\n')
}
