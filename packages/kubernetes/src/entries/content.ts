import type { ExtensionContent } from '#cli/extension'

const SCENE_CODE = [
  'packages/kubernetes/src/scene-files',
  'packages/components/src',
  'packages/live/src/scene-block',
  'packages/scenes/src/frames',
]

const VIEW_CODE = [
  'packages/kubernetes/src/slide',
  'packages/live/src/exercises/ui',
  'packages/live/src/ui',
  'packages/scenes/src/draw',
  'packages/scenes/src/illustration',
  'packages/scenes/src/player',
]

/** Listed by name, so that a file that you add to the folder is reported as yours before it is published. */
const SNIPPETS = [
  'apply-web.console',
  'bad-image.console',
  'cluster-info.console',
  'delete-pods.console',
  'drain-node.console',
  'etcd-keys.txt',
  'failed-scheduling.console',
  'mend-image.console',
  'nodes.yaml',
  'requests.txt',
  'svc.yaml',
  'web.yaml',
  'workshop.yaml',
]

const content: ExtensionContent = {
  articles: 'talk/article',
  diagrams: 'talk/diagrams',
  diagramStyles: 'talk/diagrams/maps.css',
  sceneTags: { EtcdWatch: 'etcd-watch', SchedulerDecision: 'scheduler-decision' },
  uncaptionedTags: ['CheatSheet', 'ClusterMap', 'ClusterStrand', 'PracticeTask', 'Scene', 'SixPictures'],
  codeFiles: SNIPPETS.map(name => `snippets/${name}`),
  illustrations: 'talk/components/illustrations',
  aliases: { 'podium-slides/scene': 'packages/scenes/src/frames/scene-api.ts' },
  getDeckPath: language => (language === 'en' ? 'slides.md' : `slides.${language}.md`),
  scripts: ['talk/scenes'],
  sceneInputs: ['snippets/nodes.yaml', 'snippets/web.yaml'],
  locales: 'talk/locales',
  glossary: 'talk/locales/glossary.yaml',
  pageData: ['talk/locales/glossary.yaml', 'talk/tasks.yaml'],
  texts: [...SCENE_CODE, ...VIEW_CODE, 'talk', 'snippets'],
  sources: [
    'deck.config.ts',
    'snippets',
    'talk/components/illustrations',
    'talk/diagrams',
    'talk/locales',
    'talk/scenes',
    ...SCENE_CODE,
    'packages/kubernetes/src/deck/input-files',
    'packages/cluster/src',
  ],
}

export default content
