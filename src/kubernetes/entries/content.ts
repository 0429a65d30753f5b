import type { ExtensionContent } from '../../extension.ts'

/** Releases up to ce69fc2 told users to add their files to top-level folders, so those are searched too. */
const content: ExtensionContent = {
  diagrams: ['talk/diagrams', 'diagrams'],
  aliases: { 'podium-slides/scene': 'src/kubernetes/scenes/scene-api.ts' },
  getDeckPath: language => (language === 'en' ? 'slides.md' : `slides.${language}.md`),
  sceneInputs: ['snippets/nodes.yaml', 'snippets/web.yaml'],
  locales: 'talk/locales',
  glossary: 'talk/locales/glossary.yaml',
  pageData: ['talk/locales/glossary.yaml', 'talk/tasks.yaml'],
  texts: [
    ...['exercises/ui', 'live/ui', 'scene-block', 'scenes', 'view'].map(name => `src/kubernetes/${name}`),
    'talk',
    'snippets',
  ],
  sources: [
    'deck.config.ts',
    'snippets',
    ...['diagrams', 'locales', 'scenes'].flatMap(name => [`talk/${name}`, name]),
    'src/kubernetes/compat',
    'src/kubernetes/scene-block',
    'src/kubernetes/scenes',
    'packages/cluster/src',
  ],
}

export default content
