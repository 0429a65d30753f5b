import { posix } from 'node:path'
import { DOMParser } from '@xmldom/xmldom'
import { strFromU8, unzipSync } from 'fflate'
import { expect } from 'vitest'

export function findAll(root: Element, tag: string): Element[] {
  return Array.from(root.getElementsByTagName(tag))
}

export function readAttributes(root: Element, tag: string, attribute: string): (string | null)[] {
  return findAll(root, tag).map(element => element.getAttribute(attribute))
}

export function readParagraphs(root: Element): string[] {
  return findAll(root, 'a:p').map(paragraph =>
    findAll(paragraph, 'a:t')
      .map(({ textContent }) => textContent)
      .join(''),
  )
}

/** A placeholder without a type takes any content. */
const PLACEHOLDER_TYPES = { title: ['title', 'ctrTitle'], body: ['body', 'subTitle', ''] }

/** Returns the paragraphs of a part's titles or bodies. */
export function readPlaceholders(root: Element, role: 'title' | 'body'): string[] {
  return findAll(root, 'p:sp')
    .filter(shape => readAttributes(shape, 'p:ph', 'type').some(type => PLACEHOLDER_TYPES[role].includes(type ?? '')))
    .flatMap(readParagraphs)
}

/** Opens a PPTX file, and checks that its XML is well-formed, its references resolve and its shape IDs are unique. */
export function readPptx(bytes: Uint8Array) {
  const parts = unzipSync(bytes)
  const parser = new DOMParser({ errorHandler: (_level: string, message: string) => expect.unreachable(message) })
  const parse = (path: string) => parser.parseFromString(strFromU8(parts[path]!), 'text/xml').documentElement
  const readTargets = (path: string) =>
    new Map(
      findAll(parse(path.replace(/[^/]+$/, '_rels/$&.rels')), 'Relationship').map(relationship => {
        const target = relationship.getAttribute('Target')!
        const isExternal = relationship.getAttribute('TargetMode') === 'External'
        return [relationship.getAttribute('Id'), isExternal ? target : posix.join(posix.dirname(path), target)]
      }),
    )
  for (const name of readAttributes(parse('[Content_Types].xml'), 'Override', 'PartName'))
    expect(Object.keys(parts)).toContain(name!.slice(1))
  const slides = findAll(parse('ppt/presentation.xml'), 'p:sldId').map(entry => {
    const path = readTargets('ppt/presentation.xml').get(entry.getAttribute('r:id'))!
    const [root, targets] = [parse(path), readTargets(path)]
    const parseRelated = (folder: string) => parse([...targets.values()].find(target => target.includes(folder))!)
    const ids = readAttributes(root, 'p:cNvPr', 'id')
    expect(new Set(ids).size).toBe(ids.length)
    for (const shape of findAll(root, 'p:sp')) expect(findAll(shape, 'p:txBody')).toHaveLength(1)
    return {
      root,
      targets: [...targets.values()],
      layout: parseRelated('/slideLayouts/'),
      title: readPlaceholders(root, 'title').join(' '),
      body: readPlaceholders(root, 'body'),
      notes: readPlaceholders(parseRelated('/notesSlides/'), 'body').join('\n'),
      links: readAttributes(root, 'a:hlinkClick', 'r:id').map(id => targets.get(id)),
      images: findAll(root, 'p:pic').map(picture => ({
        alt: readAttributes(picture, 'p:cNvPr', 'descr')[0],
        bytes: parts[targets.get(readAttributes(picture, 'a:blip', 'r:embed')[0]!)!]!,
      })),
    }
  })
  return { parts, slides, theme: parse('ppt/theme/theme1.xml') }
}

/** Returns the content of all parts, for a search for private text. Formatting can't split a word in it. */
export function readPptxText(bytes: Uint8Array): string {
  const texts = Object.values(unzipSync(bytes)).map(part => strFromU8(part, true))
  return texts.flatMap(text => [text, text.replaceAll(/<[^<>]*>/g, '')]).join('\n')
}
