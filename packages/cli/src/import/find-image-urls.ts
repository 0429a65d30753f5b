import type { Root } from 'mdast'
import { findNodes } from '#compiler/source'

export interface ImageUrl {
  url: string
  /** The part of the Markdown that `format` replaces. */
  start: number
  end: number
  format: (url: string) => string
}

const RE_SOURCE = /<!--[\s\S]*?(?:-->|$)|<(?:img|video|audio|source)\b[^<>]*?\ssrc=("[^"]*"|'[^']*'|[^\s"'>]+)/dgi

const formatTitle = (title?: string | null): string => (title ? ` ${JSON.stringify(title)}` : '')

function findInlineImages(tree: Root, markdown: string): ImageUrl[] {
  return findNodes(tree, 'image').map(({ url, title, position }) => {
    const end = position!.end.offset!
    const start = markdown.lastIndexOf('](', end - (title?.length ?? 0) - 1)
    return { url, start, end, format: newUrl => `](${newUrl}${formatTitle(title)})` }
  })
}

function findImageDefinitions(tree: Root, markdown: string): ImageUrl[] {
  const labels = new Set(findNodes(tree, 'imageReference').map(({ identifier }) => identifier))

  return findNodes(tree, 'definition')
    .filter(({ identifier }) => labels.has(identifier))
    .map(({ url, title, position }) => ({
      url,
      start: markdown.indexOf(']:', position!.start.offset),
      end: position!.end.offset!,
      format: newUrl => `]: ${newUrl}${formatTitle(title)}`,
    }))
}

function findHtmlImages(tree: Root, markdown: string): ImageUrl[] {
  return findNodes(tree, 'html').flatMap(({ position }) => {
    const offset = position!.start.offset!
    // A comment matches too, without a value.
    const matches = [...markdown.slice(offset, position!.end.offset).matchAll(RE_SOURCE)].filter(match => match[1])

    return matches.map(({ 1: value, indices }) => ({
      url: value!.replaceAll(/^["']|["']$/g, '').replaceAll('&amp;', '&'),
      start: offset + indices![1]![0],
      end: offset + indices![1]![1],
      format: newUrl => `"${newUrl}"`,
    }))
  })
}

/** Finds the URLs of images and videos, outside code and comments, in source order. */
export function findImageUrls(tree: Root, markdown: string): ImageUrl[] {
  return [findInlineImages, findImageDefinitions, findHtmlImages]
    .flatMap(find => find(tree, markdown))
    .sort((a, b) => a.start - b.start)
}
