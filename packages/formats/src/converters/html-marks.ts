/** Marks in a page's text, which survive any cleaning of its elements. They are noncharacters, so no text has them. */

export interface Formula {
  tex: string
  isDisplay: boolean
}

/** Marks text, or an image's alt text, that the page may not show. */
export const UNKNOWN_MARK = '\uFDD0'
export const RE_MARK: RegExp = /[\uFDD0-\uFDD2]/g
export const RE_FORMULA_MARK: RegExp = /\uFDD1(\d+)\uFDD2/

export function createFormulaMark(index: number): string {
  return `\uFDD1${index}\uFDD2`
}
