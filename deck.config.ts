import type { DeckEntry, SlideConfig } from '#compiler/config'
import { defineDecks } from '#compiler/config'
import { countClicks } from './packages/cli/src/illustration-files.ts'
import { movedSlides } from './talk/article/moved-slides.ts'
import { look } from './talk/tokens.ts'

type Translations = Record<'en' | 'fr', string>

/** A full-slide component. Its captions are the article's `slide: captions` list. */
function illustration(component: string, clicks: number, props?: SlideConfig['props']): SlideConfig {
  return {
    component,
    ...(props && { props }),
    steps: Array.from({ length: clicks }, () => []),
    wide: true,
    lead: false,
  }
}

/** An illustration in talk/components/illustrations/, whose file has its clicks. */
function steppedIllustration(component: string, props?: SlideConfig['props']): SlideConfig {
  return illustration(component, countClicks(component, props), props)
}

/** A terminal that runs one command of a file in snippets/ per click. */
function terminal(session: string, commands: number): SlideConfig {
  return illustration('TerminalSession', commands, { of: session })
}

/** A diagram with a caption, and the nodes to highlight at each click. */
function diagram(name: string, steps: string[][]): SlideConfig {
  return { diagram: name, steps, wide: true, lead: 'below' }
}

/** The slides that introduce the control plane components. */
const COMPONENT_SLIDES = ['control-loop', 'api-request', 'map-etcd', 'map-scheduler', 'cloud-tasks']

/** The kicker of the nth of the five control plane components. */
function countComponent(nth: number): Translations {
  return { en: `Control plane components · ${nth} of 5`, fr: `Composants du plan de contrôle · ${nth} sur 5` }
}

/** A kicker for the slides that replay B's first seconds. */
function inSlowMotion({ en, fr }: Translations): Translations {
  return { en: `Replay in slow motion · ${en}`, fr: `Retour au ralenti · ${fr}` }
}

/** Opens the chapter about a component. */
function componentOpener(actor: string, kicker: Translations): SlideConfig {
  return { actor, opensChapter: true, kicker }
}

/** A later slide about a control plane component, in the replay. */
function componentReplay(actor: string): SlideConfig {
  return { actor, kicker: inSlowMotion({ en: actor, fr: actor }) }
}

/** Marks a scene whose nodes aren't the story's. There, node-3 is full. */
function onTestCluster(actor: string): SlideConfig {
  return { actor, kicker: { en: `Test cluster · ${actor}`, fr: `Cluster de test · ${actor}` } }
}

/** A vote on the first step of a scene. The scene computes the answer, and the next slide shows it. */
function question(scene: string): SlideConfig {
  return { layout: 'question', scene }
}

/**
 * Slide options for both languages, by heading id, in the talk's order. Titles, captions and notes are in the articles.
 * A slide without `minutes` takes its time from its script.
 */
const slides: Record<string, SlideConfig> = {
  'cover': { component: 'ClusterStrand', props: { view: 'night' }, night: true },
  'who-gets-up': { ...steppedIllustration('Street', { view: 'question' }), night: true, short: true },
  'four-words': {
    ...steppedIllustration('FourWords'),
    kicker: { en: 'Rewind to 18:00 · Prologue', fr: 'Retour à 18 h · Prologue' },
  },

  'control-plane': { diagram: 'cluster-components', wide: true, opensChapter: true, short: true },
  'two-doors': { diagram: 'traffic-paths', wide: true, keyStep: 3 },
  'hub': steppedIllustration('WrongChain'),

  'lab-cluster': { ...steppedIllustration('ClusterInfo'), actor: 'kubectl', opensChapter: true },
  'the-thread': illustration('MarkedFile', 1, { of: 'web.yaml', drawn: true }),
  'two-layers': steppedIllustration('FirstCard'),

  'control-loop': {
    ...steppedIllustration('ControlLoop'),
    ...componentOpener('kube-controller-manager', countComponent(1)),
    series: COMPONENT_SLIDES,
    keyStep: 3,
  },
  'deployment-life': { scene: 'deployment-life', wide: true, short: true },

  'api-request': {
    ...steppedIllustration('FiveChecks'),
    ...componentOpener('kube-apiserver', inSlowMotion(countComponent(2))),
    series: COMPONENT_SLIDES,
    short: true,
  },

  'map-etcd': {
    ...steppedIllustration('EtcdKeys', { view: 'members' }),
    ...componentOpener('etcd', inSlowMotion(countComponent(3))),
    series: COMPONENT_SLIDES,
  },
  'etcd-watch': { component: 'EtcdWatch', wide: true, ...componentReplay('etcd'), short: true, keyStep: 5 },

  'map-scheduler': {
    ...steppedIllustration('UsageOrRequests'),
    ...componentOpener('kube-scheduler', inSlowMotion(countComponent(4))),
    series: COMPONENT_SLIDES,
  },
  'which-node': {
    ...steppedIllustration('NodeJars', { view: 'verdicts', tells: 'question', asks: 'filter' }),
    ...componentReplay('kube-scheduler'),
  },
  'scheduler-decision': { component: 'SchedulerDecision', ...componentReplay('kube-scheduler'), short: true },

  'worker-node': {
    ...steppedIllustration('PodStartup'),
    ...componentOpener('kubelet', inSlowMotion({ en: 'Worker nodes', fr: 'Nœuds de travail' })),
  },
  'the-service': {
    ...steppedIllustration('ServiceAddress'),
    actor: 'kube-proxy',
    kicker: { en: 'What if there were no Service?', fr: 'Et sans Service\u202F?' },
  },
  'first-visit': { scene: 'first-visit', wide: true, actor: 'kube-proxy', short: true },
  'rolling-update': {
    wide: true,
    kicker: { en: 'What if? · Updates, on a test cluster', fr: 'Imaginons · Mises à jour, sur un cluster de test' },
    actor: 'kube-controller-manager',
    keyStep: 4,
  },
  'scheduler-unschedulable': {
    ...steppedIllustration('NodeJars', { tells: 'no-room' }),
    actor: 'kube-scheduler',
    short: true,
    keyStep: 2,
  },

  'cloud-tasks': {
    ...steppedIllustration('CloudControllers'),
    ...componentOpener('cloud-controller-manager', countComponent(5)),
    series: COMPONENT_SLIDES,
  },

  'map-solutions': {
    ...steppedIllustration('ControlPlaneOutage'),
    kicker: { en: 'What if? · Control plane failure', fr: 'Imaginons · Panne du plan de contrôle' },
    keyStep: 2,
    opensChapter: true,
  },

  'who-runs-what': { ...steppedIllustration('WhoRunsWhat'), opensChapter: true },
  'then-and-now': steppedIllustration('BareMetal'),
  'ovh-and-french-market': {
    ...steppedIllustration('MarketCases'),
    kicker: { en: 'Kubernetes solutions · OVH and bare metal', fr: 'Solutions Kubernetes · OVH et le bare metal' },
  },

  'when-something-breaks': { ...steppedIllustration('PowerCut'), opensChapter: true, night: true },
  'node-silent': {
    scene: 'node-silent',
    kicker: { en: 'Replay from 3:06 · Node failure', fr: 'Retour à 3 h 06 · Panne d’un nœud' },
    wide: true,
    actor: 'kube-controller-manager',
    night: true,
    short: true,
    keyStep: 2,
  },
  'node-lost': {
    scene: 'node-lost',
    wide: true,
    actor: 'kube-controller-manager',
    night: true,
    short: true,
  },
  'who-got-up': {
    ...steppedIllustration('Street', { view: 'answer' }),
    kicker: { en: 'Replay of the night · The answer', fr: 'Retour sur la nuit · La réponse' },
    night: true,
    short: true,
  },

  'landscape': { ...steppedIllustration('LandscapeLayers'), opensChapter: true },
  'exams': steppedIllustration('ExamPaths', { view: 'roles' }),

  'end': {
    ...steppedIllustration('Street', { view: 'morning' }),
    kicker: { en: 'The morning after', fr: 'Le lendemain matin' },
  },

  // The appendix. The cheat sheet stays on screen during the questions.
  'cheat-sheet': {
    ...illustration('CheatSheet', 0),
    kicker: { en: 'Questions · Take a photo', fr: 'Questions · À prendre en photo' },
    opensChapter: true,
    minutes: 0.5,
  },
  'more': { kicker: { en: 'Appendix', fr: 'Annexe' }, opensChapter: true, minutes: 0.5 },
  'workshop': { minutes: 0.5 },
  'lab-apply': { ...terminal('apply-web', 2), minutes: 2 },
  'lab-delete': { ...terminal('delete-pods', 2), minutes: 2 },
  'lab-image': { ...terminal('bad-image', 2), minutes: 2 },
  'lab-mend': { ...terminal('mend-image', 2), minutes: 1.5 },
  'lab-drain': { ...terminal('drain-node', 3), minutes: 2 },

  'desired-state': { ...steppedIllustration('OrderOrGoal'), night: 1, minutes: 1 },
  'five-sentences': { ...steppedIllustration('SixPictures'), minutes: 2, keyStep: 1 },
  'as-it-was': { wide: true, minutes: 2, keyStep: 7 },
  'api-conflict': { scene: 'api-conflict', wide: true, actor: 'kube-apiserver', minutes: 2, keyStep: 3 },
  'apply-to-ready': {
    ...diagram(
      'apply-to-ready',
      [
        'kubectl',
        'deployment-controller',
        'replicaset-controller',
        'kube-scheduler',
        'kubelet',
        'endpointslice-controller',
        'kube-proxy',
      ].map(id => [id, 'kube-apiserver']),
    ),
    minutes: 1.5,
  },
  'watch-breaks': { scene: 'watch-breaks', wide: true, actor: 'etcd', minutes: 2, keyStep: 4 },
  'etcd-raft': { scene: 'etcd-raft', actor: 'etcd', minutes: 2.5, keyStep: 3 },
  'own-nodes': { ...steppedIllustration('EtcdQuorum'), minutes: 1, keyStep: 2 },
  'three-machines': { diagram: 'own-nodes', wide: true, minutes: 1 },
  'static-pods': { ...steppedIllustration('StaticPods'), minutes: 1 },
  'bad-rollout': { ...onTestCluster('kube-controller-manager'), minutes: 1.5, keyStep: 4 },
  'twelve-pods': {
    ...onTestCluster('kube-scheduler'),
    scene: 'scheduler-unschedulable',
    wide: true,
    minutes: 2,
    keyStep: 2,
  },
  'preemption': { ...onTestCluster('kube-scheduler'), scene: 'preemption', wide: true, minutes: 1.5 },
  'load-balancer': {
    scene: 'load-balancer',
    input: { part: true },
    wide: true,
    actor: 'cloud-controller-manager',
    minutes: 2,
    keyStep: 3,
  },
  'kubelet': { scene: 'pod-starts', wide: true, actor: 'kubelet', minutes: 1.5, keyStep: 4 },
  'proxy-stops': { ...question('proxy-stops'), minutes: 0.5 },
  'old-rules': { scene: 'without-kube-proxy', wide: true, actor: 'kube-proxy', minutes: 1.5 },
  'ovh-kaas': {
    ...diagram('ovh-kaas', [
      ['provider', 'a', 'api-a', 'loops-a', 'b', 'api-b', 'loops-b', 'etcd'],
      ['openstack', 'node-a1', 'node-a2', 'node-b1'],
      ['api-a', 'node-a1', 'node-a2', 'api-b', 'node-b1'],
    ]),
    minutes: 1,
    keyStep: 1,
  },
  'what-else-you-meet': { items: false, minutes: 1.5 },
  'changes': { minutes: 1 },
  'sources-links': { minutes: 0.5 },
}

type StoryTime = [clock: string | string[], note?: SlideConfig['clockSays'], replays?: string]

const SLOW_MOTION: StoryTime = ['18:00', { en: 'slow motion', fr: 'au ralenti' }, 'deployment-life']
const BEFORE_BED = { en: 'before bed', fr: 'avant de dormir' }
const OVER_BREAKFAST = { en: 'over breakfast', fr: 'au petit déjeuner' }

/** The story's time in the footer, one per click if it changes. A note explains an unexpected time. */
const times: Record<string, StoryTime> = {
  'who-gets-up': [['3:06', '3:07', '3:13']],
  'four-words': ['18:00', { en: 'nine hours earlier', fr: 'neuf heures plus tôt' }, 'who-gets-up'],
  'control-plane': ['18:00'],
  'two-doors': ['18:00'],
  'hub': ['18:00'],
  'lab-cluster': ['18:00'],
  'the-thread': ['18:00'],
  'two-layers': ['18:00'],
  'control-loop': ['18:00'],
  'deployment-life': ['18:00'],
  'api-request': SLOW_MOTION,
  'map-etcd': SLOW_MOTION,
  'etcd-watch': SLOW_MOTION,
  'map-scheduler': SLOW_MOTION,
  'which-node': SLOW_MOTION,
  'scheduler-decision': SLOW_MOTION,
  'worker-node': SLOW_MOTION,
  'the-service': ['18:05', { en: 'what if?', fr: 'imaginons' }],
  'first-visit': ['18:05'],
  'rolling-update': ['20:00', { en: 'test cluster', fr: 'cluster de test' }],
  'scheduler-unschedulable': ['22:00', { en: 'another team', fr: 'une autre équipe' }],
  'cloud-tasks': ['22:05'],
  'map-solutions': ['23:00', BEFORE_BED],
  'who-runs-what': ['23:05', BEFORE_BED],
  'then-and-now': ['23:10', BEFORE_BED],
  'ovh-and-french-market': ['23:15', BEFORE_BED],
  'when-something-breaks': [['3:06', '3:07']],
  'node-silent': [['3:06', '3:07', '3:07', '3:07', '3:07'], undefined, 'when-something-breaks'],
  'node-lost': [['3:10', '3:12', '3:12', '3:12', '3:13', '3:13']],
  'who-got-up': [['3:07', '3:07', '3:13'], { en: 'replay', fr: 'récapitulatif' }, 'node-lost'],
  'landscape': ['7:40', OVER_BREAKFAST],
  'exams': ['7:50', OVER_BREAKFAST],
  'end': ['8:00'],
}

for (const [id, [clock, clockSays, replays]] of Object.entries(times))
  Object.assign(slides[id]!, { clock, clockSays, replays })

/**
 * The order in which `--minutes` adds slides to the short version. A slide that isn't listed always stays. After a change,
 * read the scripts of the versions of 20, 25 and 30 minutes.
 */
const importance = [
  // The basic terms, and the rest of B's own story.
  'four-words',
  'when-something-breaks',
  'the-thread',
  'worker-node',
  // The main idea, and the other components.
  'hub',
  'two-layers',
  'control-loop',
  'map-etcd',
  'two-doors',
  'cloud-tasks',
  'lab-cluster',
  'the-service',
  'map-scheduler',
  'map-solutions',
  // Beyond the night.
  'who-runs-what',
  'landscape',
  'exams',
  'rolling-update',
  'then-and-now',
  'ovh-and-french-market',
  'which-node',
]

/** The slides whose terms, clues or questions a script uses without explaining them. */
const needs: Record<string, string[]> = {
  'the-thread': ['four-words'],
  'two-layers': ['hub', 'the-thread'],
  'control-loop': ['two-layers'],
  'which-node': ['map-scheduler', 'api-request'],
  'worker-node': ['four-words'],
  'the-service': ['lab-cluster'],
  'rolling-update': ['the-thread'],
  'cloud-tasks': ['two-doors', 'first-visit'],
  'map-solutions': ['cloud-tasks'],
  'who-runs-what': ['map-solutions'],
  'then-and-now': ['who-runs-what'],
  'ovh-and-french-market': ['then-and-now'],
  'when-something-breaks': ['who-gets-up', 'api-request', 'scheduler-unschedulable'],
  'node-lost': ['node-silent', 'api-request', 'scheduler-unschedulable'],
  'who-got-up': ['who-gets-up', 'node-lost'],
  'landscape': ['lab-cluster', 'worker-node'],
  'exams': ['the-thread'],
  'proxy-stops': ['old-rules'],
}

for (const [index, id] of importance.entries()) slides[id] = { ...slides[id], priority: index + 1 }
for (const [id, needed] of Object.entries(needs)) slides[id] = { ...slides[id], needs: needed }

/** `credit` appears on the cover and in the metadata. The original article's author didn't write this talk. */
function createDeck(language: string, output: string, credit: string): DeckEntry {
  return {
    article: `talk/article/introducing-kubernetes-architecture.${language}.md`,
    language,
    output,
    bareHeadings: 'kicker',
    headmatter: {
      credit,
      info: credit,
      // Shows definitions from talk/locales/glossary.yaml on hover.
      glossary: true,
      moved: movedSlides,
      // The footer's pod is red between these times.
      missing: ['3:07', '3:13'],
      look,
    },
    slides,
  }
}

export default defineDecks({
  decks: [
    createDeck(
      'en',
      'slides.md',
      'Based on “Introducing Kubernetes Architecture”, an article by Pierre Baconnier (2021)',
    ),
    createDeck(
      'fr',
      'slides.fr.md',
      'D’après «\u00A0Introducing Kubernetes Architecture\u00A0», un article de Pierre Baconnier (2021)',
    ),
  ],
})
