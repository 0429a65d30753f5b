import type { ExtensionContent } from '#cli/extension'

const SCENE_CODE = ['scene-block', 'scenes', 'scheduler', 'watch']

const toSourcePath = (folder: string) => `packages/kubernetes/src/${folder}`

/** Releases up to ce69fc2 told users to add their files to top-level folders, so those are searched too. */
const content: ExtensionContent = {
  articles: 'talk/article',
  diagrams: ['talk/diagrams', 'diagrams'],
  aliases: { 'podium-slides/scene': 'packages/kubernetes/src/scenes/scene-api.ts' },
  getDeckPath: language => (language === 'en' ? 'slides.md' : `slides.${language}.md`),
  sceneInputs: ['snippets/nodes.yaml', 'snippets/web.yaml'],
  locales: 'talk/locales',
  glossary: 'talk/locales/glossary.yaml',
  pageData: ['talk/locales/glossary.yaml', 'talk/tasks.yaml'],
  texts: [...[...SCENE_CODE, 'exercises/ui', 'illustration', 'live/ui', 'view'].map(toSourcePath), 'talk', 'snippets'],
  sources: [
    'deck.config.ts',
    'snippets',
    ...['diagrams', 'locales', 'scenes'].flatMap(name => [`talk/${name}`, name]),
    ...[...SCENE_CODE, 'compat'].map(toSourcePath),
    'packages/cluster/src',
  ],
}

export default content
