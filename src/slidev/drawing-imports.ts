import type { Brought } from './brought.ts'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { addressOf, fileOf, talkPath } from '../files.ts'

const diagramTag = /<(?:Diagram|CoverArt)\s[^>]*?\bname="([a-z0-9]+(?:-[a-z0-9]+)*)"/g

/**
 * Lets a slide show a drawing with one line, `<Diagram name="ovh-kaas" />`: the slide imports the drawing, so that its
 * own chunk holds it and no other slide loads it. Drawings of an article's diagrams lie among the deck's images; of the
 * talk's own the deck's language decides which one, and English stands in for what has no drawing of its own.
 */
export const importDrawings: Brought = ({ s, options }) => {
  const names = new Set([...s.toString().matchAll(diagramTag)].map(match => match[1]!))
  const language = (options.data.config.htmlAttrs as Record<string, string> | undefined)?.lang?.slice(0, 2) ?? 'en'
  const found = [...names].flatMap((name) => {
    const file = [
      join(options.userRoot, 'images', `${name}.svg`),
      ...[language, 'en'].map(code => talkPath(`diagrams/drawn/${name}.${code}.svg`)),
    ].find(existsSync)
    return file ? [{ name, file }] : []
  })
  return found.length === 0
    ? []
    : [
        `import { addDrawing } from ${JSON.stringify(addressOf(fileOf('src/components/drawings.ts')))}`,
        ...found.map(({ file }, index) => `import drawing${index} from ${JSON.stringify(`${addressOf(file)}?raw`)}`),
        ...found.map(({ name }, index) => `addDrawing(${JSON.stringify(name)}, drawing${index})`),
      ]
}
