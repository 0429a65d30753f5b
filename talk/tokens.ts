/** The talk's own theme tokens. They are neutral, because every colour stands for a Kubernetes component. */

interface Neutrals {
  paper: string
  raised: string
  line: string
  ink: string
  soft: string
  /** Strings and numbers in code. */
  literal: string
}

function createColours({ paper, raised, line, ink, soft, literal }: Neutrals): Record<string, string> {
  const assign = (colour: string, names: string) => names.split(' ').map(name => [name, colour] as const)
  return Object.fromEntries([
    ...assign(paper, 'paper card accent-ink'),
    ...assign(raised, 'raised tint field panel'),
    ...assign(line, 'line panel-mark'),
    ...assign(
      ink,
      'ink field-ink field-accent field-display field-contrast panel-ink panel-accent keyword function type',
    ),
    ...assign(soft, 'ink-soft field-soft panel-soft'),
    ...assign(literal, 'string number'),
  ])
}

/** The `look` of the decks' headmatter. */
export const look = {
  colours: ['#1a1c20', '#ecebe6'],
  tokens: {
    light: {
      ...createColours({
        paper: '#fbfaf7',
        raised: '#f2f0ea',
        line: '#d6d2c8',
        ink: '#1a1c20',
        soft: '#53565d',
        literal: '#3a4d63',
      }),
      'line-strong': '#85817a',
      'text-teal': '#00707d',
      'type-title': '34px',
      'title-weight': '680',
      'title-leading': '1.15',
      'frame-bottom': '52px',
      'slide-radius': '6px',
    },
    dark: {
      ...createColours({
        paper: '#111417',
        raised: '#1b2025',
        line: '#353c44',
        ink: '#ecebe6',
        soft: '#a9afb6',
        literal: '#b8cbe0',
      }),
      'line-strong': '#7d868f',
      'text-teal': '#5cd6dd',
    },
  },
}
