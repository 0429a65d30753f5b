import { expect, it } from 'vitest'
import { convertStateDiagram } from '../../src/mermaid/convert-state-diagram.ts'

it('converts a state diagram to a flowchart line by line', () => {
  expect(
    convertStateDiagram(`%% an order
stateDiagram-v2
  direction LR
  state "In the cart" as cart
  [*] --> cart
  cart --> paid : pays "now"
  paid: Paid for
  state known <<choice>>
  paid --> known

  known --> end: no
  end --> [*]`),
  ).toBe(`%% an order
flowchart LR

s_cart("In the cart")
state-start((" ")) --> s_cart("In the cart")
s_cart("In the cart") -->|"pays #quot;now#quot;"| s_paid("Paid for")
s_paid("Paid for")

s_paid("Paid for") --> s_known{" "}

s_known{" "} -->|"no"| s_end("end")
s_end("end") --> state-end((" "))`)
})

it('converts composite states, concurrent regions, notes and forks', () => {
  expect(
    convertStateDiagram(`stateDiagram-v2
  [*] --> On
  On: At work
  state On {
    direction LR
    [*] --> a
    --
    b --> [*]
  }
  state split <<fork>>
  On --> split: x > 3
  note right of On
    it hums
    all day
  end note
  class On loud`),
  ).toBe(`flowchart TB
state-start((" ")) --> s_On

subgraph s_On["At work"]; subgraph state-part-1[" "]
direction LR
state-start-1((" ")) --> s_a("a")
end; subgraph state-part-2[" "]
s_b("b") --> state-end-2((" "))
end; end

s_On -->|"x #gt; 3"| state-bar-split[" "]



s_On -.- state-note-0["it hums<br>all day"]:::remark
class s_On loud`)
})

it.each([
  ['another kind', 'flowchart LR\n  a --> b'],
  ['settings', '%%{init: {}}%%\nstateDiagram-v2\n  a --> b'],
  ["what isn't known", 'stateDiagram-v2\n  a ==> b'],
])('leaves %s to Mermaid', (_, source) => {
  expect(convertStateDiagram(source)).toBeUndefined()
})

it('does not read a class as a description', () => {
  expect(convertStateDiagram('stateDiagram-v2\n  Broken:::bad --> [*]')).toContain('s_Broken("Broken"):::bad -->')
})

it('leaves a state with several descriptions to Mermaid', () => {
  expect(convertStateDiagram('stateDiagram-v2\n  a: first\n  a: second')).toBeUndefined()
})

const NOTE_LIKE_LABEL = 'stateDiagram-v2\n  a --> b\n  note right of a\n    b: comes next\n  end note'
const LATE_DIRECTION = 'stateDiagram-v2\n  state a {\n    direction BT\n    b\n  }\n  direction LR'

it("doesn't read a note's text as a description", () => {
  const chart = convertStateDiagram(NOTE_LIKE_LABEL)
  expect(chart).toContain('s_b("b")')
  expect(chart).toContain('state-note-0["b: comes next"]')
})

it('takes the last direction outside composite states', () => {
  expect(convertStateDiagram(LATE_DIRECTION)).toMatch(/^flowchart LR/)
  expect(convertStateDiagram(`${LATE_DIRECTION}\n  direction RL`)).toMatch(/^flowchart RL/)
})

it('leaves an unclosed note to Mermaid', () => {
  expect(convertStateDiagram('stateDiagram-v2\n  note right of a\n  text\n  a --> b')).toBeUndefined()
})
