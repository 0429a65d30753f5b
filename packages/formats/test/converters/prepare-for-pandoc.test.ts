import type { ImportWarningType } from '../../src/converters/types.ts'
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate'
import { expect, it } from 'vitest'
import { prepareOpenDocument } from '../../src/converters/prepare-open-document.ts'
import { prepareRichText } from '../../src/converters/prepare-rich-text.ts'

function prepareRtf(body: string) {
  const warnings = new Set<ImportWarningType>()
  const header = String.raw`{\colortbl;\red255\green255\blue255;\red0\green0\blue128;}{\stylesheet{\cf1\ul White;}}`
  const text = strFromU8(prepareRichText(strToU8(`{\\rtf1${header}${body}}`), warnings))
  return { text, warnings: [...warnings] }
}

function prepareOdt(body: string) {
  const warnings = new Set<ImportWarningType>()
  const styles = `<style name="White"><text-properties color="#ffffff"/></style>
    <style name="Blue"><table-cell-properties background-color="#000080"/></style>
    <style name="Underlined"><text-properties text-underline-style="solid"/></style>`
  const bytes = prepareOpenDocument(
    zipSync({ 'content.xml': strToU8(`<content>${styles}${body}</content>`) }),
    warnings,
  )
  return { text: strFromU8(unzipSync(bytes)['content.xml']!), warnings: [...warnings] }
}

it('removes white text from RTF, but not where it is shaded', () => {
  const { text, warnings } = prepareRtf(String.raw`KEEP{\cf1 ZQ\u233\'e9}KEEP\par\pard\cbpat2\cf1 KEEP\par\pard ZQ\plain
    \trowd\clcbpat2\cellx9\cellx19\intbl\cf1 KEEP\cell ZQ\cell\row`)
  expect(text).not.toMatch(/ZQ|u233|e9/)
  expect(text.match(/KEEP/g)).toHaveLength(4)
  expect(warnings).toEqual(['invisible-text'])
})

it('removes white text from OpenDocument, but not where it is shaded', () => {
  const { text, warnings } = prepareOdt(
    '<p>KEEP<span style-name="White">ZQ</span></p><table-cell style-name="Blue"><p style-name="White">KEEP</p></table-cell>',
  )
  expect(text.match(/KEEP|ZQ/g)).toEqual(['KEEP', 'KEEP'])
  expect(warnings).toEqual(['invisible-text'])
})

it('puts the title of an OpenDocument file above its headings', () => {
  const { text } = prepareOdt(
    '<body xmlns:text="text"><text:p text:style-name="Title">T</text:p><text:h text:outline-level="1">H</text:h></body>',
  )
  expect(text).toContain('<text:h text:outline-level="1">T</text:h><text:h text:outline-level="2">H</text:h>')
})

it('warns only about files with formatting that pandoc changes', () => {
  const plain = [prepareRtf('a'), prepareOdt('<p>a</p>')]
  const formatted = [prepareRtf(String.raw`\ls1 a`), prepareOdt('<p><span style-name="Underlined">a</span></p>')]
  expect(plain.flatMap(({ warnings }) => warnings)).toEqual([])
  expect(formatted.flatMap(({ warnings }) => warnings)).toEqual(['pandoc-formatting', 'pandoc-formatting'])
})
