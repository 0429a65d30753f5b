import type { Link, Paragraph } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import { decodeUrl } from '../../model/decode-url.ts'
import { createText, toPlainText } from '../../model/nodes.ts'
import { findNodes, hasNode, rewriteTree } from '../../model/tree.ts'
import { foldText } from '../../text/prose/words.ts'
import { arrangeSlide } from '../fit/arrange-slide.ts'

const RE_WEB = /^https?:\/\//i

/** An audience can't click, so a link that is alone on its slide gets its address on a second line. */
export function showLinkAddresses(slides: Slide[], { language }: TransformContext): Slide[] {
  return slides.map(slide => {
    const link = findLoneLink(slide)
    const address = link && formatAddress(link.url)
    if (!address || foldText(toPlainText(link)).includes(foldText(address))) return slide

    const body = rewriteTree(slide.body, {
      enter: node => (node.type === 'paragraph' ? appendAddress(node, address) : undefined),
    })
    return arrangeSlide({ ...slide, body }, language) ? { ...slide, body } : slide
  })
}

export function isWebLink({ url }: Link): boolean {
  return RE_WEB.test(url) && URL.canParse(url)
}

function findLoneLink({ body, slots, isArranged }: Slide): Link | undefined {
  if (!isArranged || slots.length > 0 || findNodes(body, 'paragraph').length !== 1) return undefined

  const [link] = findNodes(body, 'link')
  if (!link || !isWebLink(link)) return undefined

  // A remote image is a link too, until it is downloaded.
  const isImage = body.some(block => hasNode(block, node => node.type === 'image' || Boolean(node.data?.missing)))
  return !isImage && foldText(toPlainText(body)) === foldText(toPlainText(link)) ? link : undefined
}

/** Leaves out what nobody has to type. */
export function formatAddress(url: string): string {
  const { host, pathname, search, hash } = new URL(url)
  return `${host}${decodeUrl(pathname === '/' ? '' : pathname)}${search}${hash}`
}

function appendAddress(paragraph: Paragraph, address: string): Paragraph {
  return { ...paragraph, children: [...paragraph.children, { type: 'break' }, createText(address)] }
}
