import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin } from 'vite'
import type { Logo, Look } from './look-style.ts'
import { readFileSync } from 'node:fs'
import { dirname, extname, join, relative, resolve, sep } from 'node:path'
import { inflateSync } from 'node:zlib'
import { parseSync } from '@slidev/parser'
import { fileOf } from '../files.ts'
import { inkOf, readPng } from './ink.ts'
import { logoOf, styleSheetOf } from './look-style.ts'

const sheet = fileOf('src/styles/own-look.css')

const types: Record<string, string> = { '.svg': 'svg+xml', '.jpg': 'jpeg' }

/** A logo's file, without its margins. */
export function withoutMargins(path: string, shape: number): Logo {
  const extension = extname(path)
  const bytes = readFileSync(path)
  const png = readPng(bytes)
  const address = `data:image/${types[extension] ?? extension.slice(1)};base64,${bytes.toString('base64')}`
  return logoOf(address, shape, png && inkOf(png, inflateSync(png.packed)))
}

/** The styles of a deck's own look; its files are named from the deck's `folder`. */
export function styleOf({ logo, logoShape = 1, ...look }: Look, folder: string): string {
  return styleSheetOf(look, {
    logo: logo ? withoutMargins(join(folder, logo), logoShape) : undefined,
    // Vite finds the files from the style sheet that this stands in.
    addressOf: file => relative(dirname(sheet), join(folder, file)).replaceAll(sep, '/'),
  })
}

/**
 * Gives a deck the logo, colour and font that its author wants:
 * as src/styles/own-look.css, and anew when the deck changes.
 */
export function ownLook({ entry }: Pick<ResolvedSlidevOptions, 'entry'>): Plugin {
  const read = () => {
    const look = parseSync(readFileSync(entry, 'utf8'), entry).slides[0]?.frontmatter.look as Look | undefined
    return look ? styleOf(look, dirname(entry)) : ''
  }
  let style = ''
  return {
    name: 'podium:own-look',
    enforce: 'pre',
    load: {
      filter: { id: /\/styles\/own-look\.css$/ },
      handler: () => style = read(),
    },
    async handleHotUpdate({ file: changed, server }) {
      if (resolve(changed) !== resolve(entry) || read() === style)
        return
      for (const module of server.moduleGraph.getModulesByFile(sheet.replaceAll('\\', '/')) ?? [])
        await server.reloadModule(module)
    },
  }
}
