import { Buffer } from 'node:buffer'
import { expect, it } from 'vitest'
import { sanitizeSvg } from '../../src/remote-images/sanitize-svg.ts'

function wrap(content: string): string {
  return `<svg xmlns="http://www.w3.org/2000/svg" xmlns:xlink="http://www.w3.org/1999/xlink">${content}</svg>`
}

function sanitize(svg: string): string | undefined {
  return sanitizeSvg(Buffer.from(svg))
}

it.each([
  '<script>unsafe()</script>',
  '<s:script xmlns:s="http://www.w3.org/2000/svg">unsafe()</s:script>',
  '<g onload="unsafe()" xml:base="unsafe/"/>',
  '<a href="java&#115;cript:unsafe()"><set attributeName="href" to="unsafe"/></a>',
  '<use xmlns:l="http://www.w3.org/1999/xlink" l:href="unsafe.svg#a"/>',
  '<image href="unsafe.png"/>',
  '<g xmlns=""><text>unsafe</text></g>',
  '<undeclared:text>unsafe</undeclared:text>',
  '<style><![CDATA[g { fill: url(unsafe) }]]></style>',
  '<g fill="URL( unsafe.svg#a)" style="mask: \\75 r\\l(unsafe.png)"/>',
  '<style>@import "a;unsafe.css"; g { fill: u<!-- -->r<![CDATA[l(unsafe)]]> }</style>',
  '<?xml-stylesheet href="unsafe.css"?>',
  '<foreignObject><p xmlns="http://www.w3.org/1999/xhtml"><iframe srcdoc="unsafe"/><img src="unsafe"/></p></foreignObject>',
])('disarms %s', content => {
  const svg = sanitize(wrap(`${content}<text>Kept</text>`))
  expect(svg).toContain('Kept')
  expect(svg).not.toContain('unsafe')
})

it.each([
  '<use xlink:href="#a" fill="url(#b)"></use>',
  '<image href="data:image/png;base64,AAAA"></image>',
  "<style>@font-face { src: url('data:font/woff2;base64,AAAA') }</style>",
  '<foreignObject><div xmlns="http://www.w3.org/1999/xhtml">é &lt; b</div></foreignObject>',
  '<animate attributeName="opacity" to="0"></animate>',
  '<text>caf\uFFFD</text>',
])('keeps %s', content => {
  expect(sanitize(wrap(content))).toBe(wrap(content))
})

it('sanitizes an embedded SVG', () => {
  const embed = (content: string) => wrap(`<image href="data:image/svg+xml;base64,${btoa(wrap(content))}"></image>`)
  expect(sanitize(embed('<script/>'))).toBe(embed(''))
})

it("reads Illustrator's entities", () => {
  const doctype =
    '<!DOCTYPE svg PUBLIC "-//W3C//DTD SVG 1.1//EN" "svg11.dtd" [\n<!ENTITY ns "http://www.w3.org/2000/svg">\n]>'
  expect(sanitize(`\uFEFF<?xml version="1.0"?>\r\n${doctype}<svg xmlns="&ns;"/>`)).toBe(wrap(''))
})
