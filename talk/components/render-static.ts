/** Renders the illustrations to static SVG for the reading view. */
import type {
  IllustrationFrame,
  Language,
  NodeQuestion,
  PageStep,
  SlideConfig,
  StaticIllustrations,
} from '#kubernetes/drawing'
import type { LoopPods } from './illustrations/control-loop.ts'
import type { StreetView } from './street/steps.ts'
import { h } from 'vue'
import { renderToString } from 'vue/server-renderer'
import { addCaptions, escapeHtml, IllustrationSvg, loadNodeFeedback } from '#kubernetes/drawing'
import { readDefaultNodes, readDefaultPod } from '#kubernetes/scenes'
import { drawBareMetal } from './illustrations/bare-metal.ts'
import { drawCloudControllers } from './illustrations/cloud-controllers.ts'
import { drawClusterInfo } from './illustrations/cluster-info.ts'
import { drawCncfLandscape } from './illustrations/cncf-landscape.ts'
import { drawControlLoop } from './illustrations/control-loop.ts'
import { drawControlPlaneOutage } from './illustrations/control-plane-outage.ts'
import { drawEtcdKeys } from './illustrations/etcd-keys.ts'
import { drawEtcdQuorum } from './illustrations/etcd-quorum.ts'
import { drawExamOverview } from './illustrations/exam-overview.ts'
import { drawExamPaths } from './illustrations/exam-paths.ts'
import { drawFirstCard } from './illustrations/first-card.ts'
import { drawFiveChecks } from './illustrations/five-checks.ts'
import { drawFourWords } from './illustrations/four-words.ts'
import { drawFrenchMarket } from './illustrations/french-market.ts'
import { drawNightQuestion } from './illustrations/night-question.ts'
import { drawNodeChoice, drawNodeQuestion, drawNoRoom, drawRoomAtNight } from './illustrations/node-jars.ts'
import { drawOrderOrGoal } from './illustrations/order-or-goal.ts'
import { drawPodStartup } from './illustrations/pod-startup.ts'
import { drawPowerCut } from './illustrations/power-cut.ts'
import { drawSameDoor } from './illustrations/same-door.ts'
import { drawServiceAddress } from './illustrations/service-address.ts'
import { drawSixPictures } from './illustrations/six-pictures.ts'
import { drawStaticPods } from './illustrations/static-pods.ts'
import { drawThenAndNow } from './illustrations/then-and-now.ts'
import { drawUsageOrRequests } from './illustrations/usage-or-requests.ts'
import { drawWhoRunsWhat } from './illustrations/who-runs-what.ts'
import { drawWorkerNode } from './illustrations/worker-node.ts'
import { drawWrongChain } from './illustrations/wrong-chain.ts'
import { enlargeSmallText, renderPortrait } from './render-portrait.ts'
import { StrandPicture } from './strand/StrandPicture.ts'
import { getStreetLabels } from './street/labels.ts'
import { getStreetCaption, STREET_STEPS } from './street/steps.ts'
import { StreetPicture } from './street/StreetPicture.ts'

/** The talk's cover, which is a night scene in both colour schemes. */
async function renderCover({ component }: SlideConfig, language: Language): Promise<string | undefined> {
  if (component !== 'ClusterStrand') return undefined
  const svg = await renderToString(h(StrandPicture, { view: 'night', language }))
  return svg
    .replace('class="strand"', 'class="strand night"')
    .replace('viewBox="0 0 980 552"', 'viewBox="32 16 916 456" width="916" height="456"')
}

async function renderStreet(
  view: StreetView,
  step: number,
  language: Language,
  isPortrait: boolean,
  description: string,
): Promise<string> {
  const svg = await renderToString(h(StreetPicture, { view, step, language, isPortrait }))
  return (isPortrait ? enlargeSmallText(svg, 664, 930) : svg)
    .replace(
      'class="street-picture"',
      `xmlns="http://www.w3.org/2000/svg" class="street-picture${view === 'morning' ? '' : ' night'}"`,
    )
    .replace(
      /viewBox="[^"]*" aria-hidden="true"/,
      isPortrait
        ? 'viewBox="20 66 664 930" width="664" height="930" role="img"'
        : 'viewBox="36 8 1208 604" width="868" height="434" role="img"',
    )
    .replace('>', () => `><title>${escapeHtml(description)}</title>`)
}

function renderStreetSteps(view: StreetView, language: Language, captions?: string[]): Promise<PageStep[]> {
  const { names, actions } = getStreetLabels(language)
  const windows = actions.map((action, index) => `${names[index]!.replace('\n', ' ')} – ${action}.`)

  return Promise.all(
    STREET_STEPS[view].map(async ({ lit = 0 }, step) => {
      // The slide keeps its question while the windows light up, but a page shows a caption only once.
      const written = getStreetCaption(view, step, captions)
      const caption = lit > 0 && written === getStreetCaption(view, step - 1, captions) ? windows[lit - 1] : written
      const altText = [written, ...windows.slice(0, lit)].join(' ')

      const wide = await renderStreet(view, step, language, false, altText)
      const portrait = await renderStreet(view, step, language, true, altText)
      return { frame: { wide, portrait }, caption, altText }
    }),
  )
}

type FrameFactories = Readonly<
  Record<string, (language: Language, props: Record<string, unknown>, isPortrait?: boolean) => IllustrationFrame[]>
>

const jars = {
  'question': (language: Language, isPortrait?: boolean, view?: unknown) =>
    drawNodeQuestion(language, readDefaultNodes(), readDefaultPod(), isPortrait, view as 'verdicts'),
  'choice': drawNodeChoice,
  'no-room': drawNoRoom,
  'night': drawRoomAtNight,
}

/** The talk's stepped illustrations, by component name. */
const FRAME_FACTORIES: FrameFactories = {
  ControlLoop: (language, props, isPortrait) => drawControlLoop(language, props as LoopPods, isPortrait),
  ClusterInfo: (language, _, isPortrait) => drawClusterInfo(language, isPortrait),
  EtcdKeys: (language, { view }, isPortrait) => drawEtcdKeys(language, isPortrait, view as 'members'),
  UsageOrRequests: (language, _, isPortrait) => drawUsageOrRequests(language, isPortrait),
  WorkerNode: (language, _, isPortrait) => drawWorkerNode(language, isPortrait),
  CloudControllers: (language, _, isPortrait) => drawCloudControllers(language, isPortrait),
  ControlPlaneOutage: (language, _, isPortrait) => drawControlPlaneOutage(language, isPortrait),
  EtcdQuorum: (language, _, isPortrait) => drawEtcdQuorum(language, isPortrait),
  StaticPods: (language, _, isPortrait) => drawStaticPods(language, isPortrait),
  ExamOverview: (language, _, isPortrait) => drawExamOverview(language, isPortrait),
  FirstCard: (language, _, isPortrait) => drawFirstCard(language, isPortrait),
  FiveChecks: (language, _, isPortrait) => drawFiveChecks(language, isPortrait),
  FourWords: (language, _, isPortrait) => drawFourWords(language, undefined, isPortrait),
  LandscapeLayers: (language, _, isPortrait) => drawCncfLandscape(language, isPortrait),
  NodeJars: (language, { tells = 'question', view }, isPortrait) =>
    jars[tells as keyof typeof jars](language, isPortrait, view),
  OrderOrGoal: (language, _, isPortrait) => drawOrderOrGoal(language, isPortrait),
  PowerCut: (language, _, isPortrait) => drawPowerCut(language, isPortrait),
  SameDoor: (language, _, isPortrait) => drawSameDoor(language, isPortrait),
  ServiceAddress: (language, _, isPortrait) => drawServiceAddress(language, isPortrait),
  PodStartup: (language, _, isPortrait) => drawPodStartup(language, isPortrait),
  BareMetal: (language, _, isPortrait) => drawBareMetal(language, isPortrait),
  ExamPaths: (language, _, isPortrait) => drawExamPaths(language, isPortrait),
  SixPictures: (language, _, isPortrait) => drawSixPictures(language, isPortrait),
  Street: (language, _, isPortrait) => drawNightQuestion(language, isPortrait),
  ThenAndNow: (language, { view }, isPortrait) =>
    (view === 'market' ? drawFrenchMarket : drawThenAndNow)(language, isPortrait),
  WhoRunsWhat: (language, _, isPortrait) => drawWhoRunsWhat(language, isPortrait),
  WrongChain: (language, _, isPortrait) => drawWrongChain(language, isPortrait),
}

/** The street's other views have their own renderer. */
function isStreetPicture(component: string, { view }: Record<string, unknown>): boolean {
  return component === 'Street' && view !== 'question'
}

/** Returns undefined if the component has no steps. */
export function getIllustrationFrames(
  component: string,
  props: Record<string, unknown>,
  language: Language,
  captions?: string[],
): IllustrationFrame[] | undefined {
  if (!Object.hasOwn(FRAME_FACTORIES, component) || isStreetPicture(component, props)) return undefined
  return addCaptions(FRAME_FACTORIES[component]!(language, props), captions)
}

/** Illustrations that extend into the slide's 56 px margins. */
const FULL_BLEED_COMPONENTS = new Set(['FiveChecks'])

async function renderFrame(frame: IllustrationFrame, isNight: boolean, isWide: boolean): Promise<string> {
  // A night picture has a visible edge.
  const marginY = isNight ? 20 : 0
  const marginX = isWide ? 56 : marginY

  const svg = await renderToString(h(IllustrationSvg, { frame }))
  return svg
    .replace(
      'class="picture-step"',
      `xmlns="http://www.w3.org/2000/svg" class="picture-step${isNight ? ' night' : ''}"`,
    )
    .replace(/viewBox="0 0 (\d+) (\d+)"/, (_, innerWidth: string, innerHeight: string) => {
      const width = Number(innerWidth) + 2 * marginX
      const height = Number(innerHeight) + 2 * marginY
      return `viewBox="${-marginX} ${-marginY} ${width} ${height}" width="${width}" height="${height}"`
    })
    .replace('>', () => `><title>${escapeHtml(frame.altText ?? frame.caption ?? '')}</title>`)
}

async function renderIllustration(
  { component = '', props = {}, night }: SlideConfig,
  language: Language,
  captions?: string[],
): ReturnType<StaticIllustrations['render']> {
  if (isStreetPicture(component, props))
    return renderStreetSteps((props as { view: StreetView }).view, language, captions)

  const steps = getIllustrationFrames(component, props as Record<string, unknown>, language, captions)
  if (!steps) return undefined

  const isNight = night !== undefined || component === 'Street'
  const { asks } = props as { asks?: NodeQuestion }
  const feedback = steps[0]!.parts.some(part => part.choice) ? await loadNodeFeedback(language, asks) : undefined
  const portraitFrames = FRAME_FACTORIES[component]!(language, props as Record<string, unknown>, true)
  return Promise.all(
    steps.map(async (step, index) => {
      const { caption, altText, isPrinted, isStill } = step
      const wide = await renderFrame(step, isNight, FULL_BLEED_COMPONENTS.has(component))
      const portrait = await renderPortrait(component, { ...step, parts: portraitFrames[index]!.parts }, isNight)
      return {
        frame: { wide, portrait },
        caption,
        altText,
        isPrinted,
        isStill,
        feedback: index === 0 ? feedback : undefined,
      }
    }),
  )
}

export default { renderCover, render: renderIllustration } satisfies StaticIllustrations
