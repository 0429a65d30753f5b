import { defineSubcommand } from '../define-subcommand.ts'
import { importToMarkdown } from '../import/import-to-markdown.ts'

export default defineSubcommand({
  name: 'import',
  notes: ['It never overwrites a file. Read the result before you publish it.'],
  examples: [
    ['podium import lecture.pptx', 'Write lecture.md and lecture-images/'],
    ['podium import paper.pdf -o talks/raft.md', 'Choose the name and the folder'],
    ['podium import https://example.org/post', 'Download a page and its images'],
  ],
  args: {
    'source': {
      type: 'positional',
      required: true,
      allowsUrl: true,
      description: 'An https: URL, or a .pptx, .pdf, .html, .docx, .ipynb, .odt, .rtf, .rst or .tex file',
    },
    'output': {
      type: 'string',
      alias: 'o',
      valueHint: 'path',
      description: 'Markdown file or folder (default: NAME.md beside the source)',
    },
    'download-images': { type: 'boolean', description: 'Download the remote images of a file' },
  },
  async run(args) {
    await importToMarkdown(args.source, { output: args.output, downloadImages: args['download-images'] === true })
  },
})
