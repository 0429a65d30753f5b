/**
 * Compares `podium import` with pandoc, or for a PDF with Poppler's `pdftohtml`. Put their latest
 * releases on the PATH. Set ARTICLE to measure your own .pptx, .pdf, .html or .docx file.
 */
import { execFileSync, spawnSync } from 'node:child_process'
import { basename, extname, join } from 'node:path'
import process from 'node:process'
import { ARTICLES, measurePair, runRows } from './compare-commands.ts'
import { measureMedianPair } from './compare-times.ts'
import { installPodium } from './install-packages.ts'
import { reportRatio } from './report.ts'

const FORMATS = ['pptx', 'pdf', 'html', 'docx']
const ROUNDS = 3

const podiumBin = await installPodium()

function readVersion(program: string): string {
  const { error, stdout, stderr } = spawnSync(program, ['-v'], { encoding: 'utf8' })
  if (error) throw new Error(`${program} isn't on the PATH. Install pandoc and poppler, such as from conda-forge`)
  return /\d[\d.]+/.exec(stdout + stderr)![0]
}

/** Like Podium, both peers write the images too. */
function choosePeer(document: string): { program: string; args: string[] } {
  if (extname(document) === '.pdf') return { program: 'pdftohtml', args: ['-q', '-noframes', document] }
  return { program: 'pandoc', args: [document, '--to=gfm', '--extract-media=media', '--output'] }
}

async function measureDocument(document: string, _row: string, folder: string): Promise<void> {
  const podium = { args: [podiumBin, 'import', document, '--output'], out: join(folder, 'podium'), cwd: folder }
  const peer = { ...choosePeer(document), out: join(folder, 'peer'), cwd: folder }
  const name = `Import ${basename(document)}, relative to ${peer.program} ${readVersion(peer.program)}`
  reportRatio(name, await measureMedianPair(ROUNDS, () => measurePair(podium, peer)))
}

async function measureFormat(format: string, folder: string): Promise<void> {
  const document = join(folder, `prose.${format}`)
  if (format === 'pdf') {
    // pandoc can't write a PDF without TeX.
    execFileSync(process.execPath, [podiumBin, 'export', ARTICLES.prose, '--handout', '--output', document])
  } else {
    execFileSync('pandoc', [ARTICLES.prose, '--standalone', '--output', document])
  }

  await measureDocument(document, format, folder)
}

const rows = FORMATS.map(format => [format, (folder: string) => measureFormat(format, folder)])
await runRows({}, measureDocument, Object.fromEntries(rows))
