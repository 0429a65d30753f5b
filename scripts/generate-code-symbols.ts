/** Extracts the symbols of JetBrains Mono 2.242, which Fontsource leaves out. Takes the path of JetBrainsMono-Regular.ttf. */
import { readFile, writeFile } from 'node:fs/promises'
import process from 'node:process'
import subsetFont from 'subset-font'
import { resolveProjectPath } from '#base/paths'

/** Must match `unicode-range` in code-symbols.css. */
const FIRST = 0x2190
const LAST = 0x27ff
/** These keep their colours. */
const RE_EMOJI = /[⚠⚡]/g
/** The licence and its URL, in the font's name table. */
const LICENSE_NAME_IDS = [13, 14]

const characters = Array.from({ length: LAST - FIRST + 1 }, (_, index) => String.fromCodePoint(FIRST + index))
const subset = await subsetFont(await readFile(process.argv[2]!), characters.join('').replace(RE_EMOJI, ''), {
  targetFormat: 'woff2',
  keepFeatures: [],
  noHinting: true,
  preserveNameIds: LICENSE_NAME_IDS,
})

await writeFile(resolveProjectPath('packages/client/src/styles/fonts/code-symbols.woff2'), subset)
