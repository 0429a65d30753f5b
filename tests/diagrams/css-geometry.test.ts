import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { RE_ATTRIBUTION } from '#compiler'
import { body, bodyGap, caption, closingLine, code, gaps, margin, padding, table, title } from '#compiler/measure'
import * as measure from '#compiler/measure'
import * as layouts from '../../packages/client/src/locales/prevent-hyphen-breaks.ts'
import * as quotation from '../../packages/client/src/slide/format-quote.ts'

const readCss = (name: string) =>
  readFileSync(new URL(`../../packages/client/src/styles/${name}.css`, import.meta.url), 'utf8')

/** The value of a custom property or property in the first rule whose selector ends as given. */
function getCssValue(sheet: string, selector: string, property: string): string | undefined {
  const rule = readCss(sheet)
    .split('}')
    .find(part => part.includes(`${selector} {`))
  return new RegExp(`(?:^|[\\s;{])${property}:\\s*([^;]+);`).exec(rule?.slice(rule.indexOf(`${selector} {`)) ?? '')?.[1]
}

describe("style sheets and the compiler's geometry constants", () => {
  it('agree on font sizes and spacing', () => {
    const getToken = (name: string) => getCssValue('tokens', ':root', name)
    expect(getToken('--type-title')).toBe(`${title.size}px`)
    expect(getToken('--type-body')).toBe(`${body.size}px`)
    expect(getToken('--type-body-small')).toBe(`${body.small}px`)
    expect(getToken('--type-code')).toBe(`${code.size}px`)
    expect(getToken('--type-code-small')).toBe(`${code.small}px`)
    expect(getToken('--type-table')).toBe(`${table.size}px`)
    expect(getToken('--margin')).toBe(`${margin}px`)
    expect(getToken('--item-gap')).toBe(`${gaps.item}px`)
    expect(getToken('--cell')).toBe(`${padding.cell.y}px`)
    expect(getCssValue('frame', '.podium .slide-body', 'margin-top')).toBe(`${bodyGap}px`)
  })

  it('agree on the large size', () => {
    const getToken = (name: string) => getCssValue('frame', '.slidev-layout.podium.large', name)
    expect(getToken('--type-body')).toBe(`${body.large}px`)
    expect(getToken('--type-code')).toBe(`${code.large}px`)
    expect(getToken('--type-table')).toBe(`${table.large}px`)
    expect(getToken('--item-gap')).toBe(`${gaps.largeItem}px`)
  })

  it('agree on the medium size', () => {
    const getToken = (name: string) => getCssValue('frame', '.slidev-layout.podium.medium', name)
    expect(getToken('--type-body')).toBe(`${body.medium}px`)
    expect(getToken('--item-gap')).toBe(`${gaps.mediumItem}px`)
  })

  it('agree on which hyphenated words never break', () => {
    expect(layouts.RE_SHORT_HYPHENATED).toEqual(measure.RE_UNBREAKABLE_WORD)
    expect('CRI-O and k8s-io, not kube-proxy nor a-very-long-one'.match(layouts.RE_SHORT_HYPHENATED)).toEqual([
      'CRI-O',
      'k8s-io',
    ])
  })

  it('agree on captions, closing lines and attributions', () => {
    expect(getCssValue('layout-parts', '.slide-caption', 'font-size')).toBe(`${caption.size}px`)
    expect(getCssValue('layout-parts', '.slide-closing', 'font-size')).toBe(`${closingLine.size}px`)
    expect(getCssValue('code', '.night', '--slidev-code-line-height')).toBe(`${code.lineHeight}`)
    expect(quotation.RE_ATTRIBUTION).toEqual(RE_ATTRIBUTION)
  })
})
