import { expect, it } from 'vitest'
import { removeIcons } from '../../src/mermaid/remove-icons.ts'

it.each([
  ['a[fa:fa-car Car] --> b(A fa:fa-camera perhaps?)', 'a[Car] --> b(A perhaps?)'],
  ['a["fa:fa-paper-plane"] -->|fa:fa-lock| b', 'a["paper plane"] -->|lock| b'],
  ['a@{ icon: "fa:user", label: "To: {me}, you" } --> b', 'a["To: {me}, you"] --> b'],
  ["a:::focus@{ icon: 'fa:user' }", 'a["user"]:::focus'],
  ['a(Alice)@{ icon: "fa:user" }', 'a(Alice)'],
  ['é[Alice] --> b\né@{ icon: "fa:user" }', 'é[Alice] --> b\né'],
  ['a --> b@{\n  icon: "fa:user"\n  label: Bob\n} --> c', '\n\n\na --> b["Bob"] --> c'],
])('gives %j plain labels', (source, plain) => {
  expect(removeIcons(`flowchart LR\n${source}`)).toBe(`flowchart LR\n${plain}`)
})

it.each([
  'flowchart LR\na@{ shape: doc, label: "icon: none" }',
  'sequenceDiagram\na->>b: fa:fa-user',
  'architecture-beta\nservice db(database)[Database]',
])('leaves %j as it is', source => {
  expect(removeIcons(source)).toBe(source)
})
