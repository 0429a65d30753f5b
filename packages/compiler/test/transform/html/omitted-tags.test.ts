import { expect, it } from 'vitest'
import { getSectionMarkdown, getSectionWarnings } from '../../helpers/compile-section.ts'

it.each([
  ['<EtcdWatch />', 'scene etcd-watch'],
  ['<EtcdWatch\n  :writes="[]"\n></EtcdWatch>', 'scene etcd-watch'],
  ['<Scene name="node-lost" />', 'scene node-lost'],
  ['<PracticeTask id="scale" />', 'exercise scale'],
  ['<EtcdQuorum />', 'file NAME.slide.md'],
])('gives the directive for %j', (tag, directive) => {
  expect(getSectionWarnings(`Text.\n\n${tag}`)).toEqual([expect.stringContaining(`<!-- slide: ${directive} -->`)])
})

it.each([
  '<Badge />',
  '<Scene camera="top" />',
  '`<EtcdWatch />`',
  '```vue\n<EtcdWatch />\n```',
  '{/* <EtcdWatch /> */}',
  '%% <EtcdWatch /> %%',
  '<!-- <EtcdWatch /> -->',
  '## B\n\n<!-- slide: hide -->\n\nDraft.\n\n<EtcdWatch />',
  '<!-- slide: skip -->\n\nTry <EtcdWatch /> here.',
  '<!-- slide: hide start -->\n\n<EtcdWatch />\n\n<!-- slide: hide end -->',
])('has no warning for %j', markdown => {
  expect(getSectionWarnings(`Text.\n\n${markdown}`)).toEqual([])
})

it.each([
  '<svg width="60"><circle r="25"/></svg>',
  'A dot <svg><style>circle { fill: red }</style><text>a *circle*</text></svg> here.',
  '- <svg><svg><g/></svg><circle r="2"/></svg> Item',
  '<svg\n  width="60">\n  <circle r="25"/>\n</svg>',
  '<svg>\n  <g>\n\n    <circle r="25"/>\n\n  <text>circle</text></g>\n</svg>',
  '<math><mi>circle</mi></math>',
])('reports %j and shows none of its source', html => {
  const markdown = `Before.\n\n${html}\n\nAfter.`
  expect(getSectionMarkdown(markdown)).not.toMatch(/circle|&lt;/)
  expect(getSectionMarkdown(markdown)).toMatch(/Before[\s\S]*After/)
  expect(getSectionWarnings(markdown)).toEqual([expect.stringMatching(/HTML left out: <(?:svg|math)>/)])
})

it('keeps a sentence that mentions both tags', () => {
  expect(getSectionMarkdown('Open with <svg> and close with </svg>.')).toContain('and close with')
})
