import type { ExtensionContent } from '../../../cli/src/extension.ts'

/** Releases up to ce69fc2 told users to add their files to top-level folders, so those are searched too. */
const content: ExtensionContent = {
  diagrams: ['talk/diagrams', 'diagrams'],
  aliases: { 'podium-slides/scene': 'packages/kubernetes/src/scenes/scene-api.ts' },
  getDeckPath: language => (language === 'en' ? 'slides.md' : `slides.${language}.md`),
  sceneInputs: ['snippets/nodes.yaml', 'snippets/web.yaml'],
  locales: 'talk/locales',
  glossary: 'talk/locales/glossary.yaml',
  pageData: ['talk/locales/glossary.yaml', 'talk/tasks.yaml'],
  texts: [
    ...['exercises/ui', 'live/ui', 'scene-block', 'scenes', 'view'].map(name => `packages/kubernetes/src/${name}`),
    'talk',
    'snippets',
  ],
  sources: [
    'deck.config.ts',
    'snippets',
    ...['diagrams', 'locales', 'scenes'].flatMap(name => [`talk/${name}`, name]),
    'packages/kubernetes/src/compat',
    'packages/kubernetes/src/scene-block',
    'packages/kubernetes/src/scenes',
    'packages/cluster/src',
  ],
}

export default content
