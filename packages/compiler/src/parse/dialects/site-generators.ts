/** Tools that have no syntax of their own, but combine that of other dialects. */
import type { Dialect } from './dialect.ts'
import { admonitionFences } from './admonition-fences.ts'
import { attributes } from './attributes.ts'
import { blogPlatforms } from './blog-platforms.ts'
import { containers } from './colon-directives.ts'
import { github } from './github.ts'
import { kramdown } from './kramdown.ts'
import { mdx } from './mdx.ts'
import { siteTemplates } from './site-templates.ts'
import { tableOfContents } from './table-of-contents.ts'

export const siteGenerators: Dialect[] = [
  {
    name: 'hugo',
    selectors: { projectFiles: ['hugo.toml', 'hugo.yaml', 'hugo.json', 'archetypes'] },
    extends: [github, kramdown, siteTemplates],
  },
  {
    name: 'zola',
    selectors: { projectFiles: ['zola.toml'], frontmatter: /^\[(?:taxonomies|extra)\]/m },
    extends: [attributes, github, siteTemplates],
  },
  {
    name: 'jekyll',
    selectors: { projectFiles: ['_layouts', '_posts'], frontmatter: /^layout: ["']?(?:post|page|single)\b/m },
    extends: [github, kramdown, siteTemplates],
  },
  { name: 'hexo', selectors: { projectFiles: ['scaffolds'] }, extends: [siteTemplates] },
  {
    name: 'mdbook',
    selectors: { projectFiles: ['book.toml'] },
    extends: [admonitionFences, attributes, github, siteTemplates],
  },
  { name: 'honkit', selectors: { projectFiles: ['book.json', '.gitbook', '.gitbook.yaml'] }, extends: [siteTemplates] },
  {
    name: 'docusaurus',
    selectors: {
      projectFiles: ['docusaurus.config.js', 'docusaurus.config.mjs', 'docusaurus.config.ts'],
      frontmatter: /^sidebar_(?:position|label):/m,
    },
    extends: [mdx],
  },
  {
    name: 'vitepress',
    selectors: { projectFiles: ['.vitepress'] },
    extends: [attributes, containers, github, siteTemplates, tableOfContents],
  },
  { name: 'zenn', selectors: { frontmatter: /^type: ["']?(?:tech|idea)\b/m }, extends: [blogPlatforms, containers] },
]
