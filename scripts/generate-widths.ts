/**
 * Generates packages/compiler/src/text/measure/widths.json, the character widths of the deck's fonts: `node
 * scripts/generate-widths.ts`. Run it again when a font package changes. With it, the compiler needs neither the font
 * files nor Node.
 */
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { projectRoot } from '#base/paths'
import { measureFamily } from './measure-fonts.ts'

const widths = { sans: measureFamily('sans'), serif: measureFamily('serif'), mono: measureFamily('mono') }
await writeFile(join(projectRoot, 'packages/compiler/src/text/measure/widths.json'), `${JSON.stringify(widths)}\n`)
