import type { Element } from '@xmldom/xmldom'
import { findChild, findChildren, getAttribute, readValue } from '../office/xml.ts'

export interface Styles {
  /** A style followed by the styles it is based on. Without an ID, the default paragraph style. */
  getChain: (id: string | undefined) => Element[]
  /** The document's default run properties. */
  defaults: Element | undefined
}

const MAX_CHAIN_LENGTH = 20

/** @param root the root of `styles.xml` */
export function readStyles(root: Element | undefined): Styles {
  const styles = new Map<string | undefined, Element>()
  for (const style of findChildren(root, 'w:style')) {
    styles.set(getAttribute(style, 'w:styleId')?.value ?? '', style)
    const isDefault = ['1', 'true', 'on'].includes(getAttribute(style, 'w:default')?.value ?? '')
    if (isDefault && getAttribute(style, 'w:type')?.value === 'paragraph') styles.set(undefined, style)
  }
  const chains = new Map<string | undefined, Element[]>()
  return {
    defaults: findChild(root, 'w:docDefaults', 'w:rPrDefault', 'w:rPr'),
    getChain(id) {
      if (!chains.has(id)) {
        const chain: Element[] = []
        for (let style = styles.get(id); style && chain.length < MAX_CHAIN_LENGTH;) {
          chain.push(style)
          style = styles.get(readValue(style, 'w:basedOn') ?? '')
        }
        chains.set(id, chain)
      }
      return chains.get(id) ?? []
    },
  }
}

/** Built-in styles have English names in every language of Word; only their IDs are translated. */
export const getStyleName = (style: Element): string => readValue(style, 'w:name')?.toLowerCase() ?? ''

/** Finds a property in the first of several `w:pPr` or `w:rPr` elements that sets it. */
export function findProperty(sources: (Element | undefined)[], ...path: string[]): Element | undefined {
  for (const source of sources) {
    const property = findChild(source, ...path)
    if (property) return property
  }
  return undefined
}
