/** A drawing that shows each class beside its name. */

const COLOURS = ['', ...'blue teal purple pink orange gold brown focus contrast good bad muted idle'.split(' ')]
const AREAS = ['box', 'solid', 'solid pale', 'solid dark', 'tint', 'group']
const FIRST_COLUMN = 150
const COLUMN_WIDTH = 68
const ROW_HEIGHT = 36

const getColumnX = (index: number): number => FIRST_COLUMN + index * COLUMN_WIDTH

function drawHeading(classes: string, index: number): string {
  return `<text class="small" x="${getColumnX(index)}" y="22">${classes.split(' ').at(-1)}</text>`
}

function drawRow(colour: string, index: number): string {
  const areas = AREAS.map(
    (classes, column) => `<rect class="${classes}" x="${getColumnX(column) - 28}" y="-14" width="56" height="28"/>`,
  )

  return `<g class="${colour}" transform="translate(0 ${56 + index * ROW_HEIGHT})">
  <text class="small bold start" x="20" y="0">${colour || '(none)'}</text>
  ${areas.join('')}
  <circle class="solid shaded" cx="${getColumnX(AREAS.length)}" cy="0" r="15"/>
  <path class="arrow" d="M${getColumnX(AREAS.length + 1) - 28} 0h56"/>
</g>`
}

export const CLASS_SAMPLE = `<svg class="full" viewBox="0 0 980 552">
${[...AREAS, 'shaded', 'arrow'].map(drawHeading).join('\n')}
${COLOURS.map(drawRow).join('\n')}
<g transform="translate(690 0)">
  <circle class="solid gold glow" cx="65" cy="62" r="28"/><text class="small" x="65" y="124">glow</text>
  <circle class="solid blue shaded" cx="205" cy="62" r="42"/><text class="small" x="205" y="124">shaded</text>
  <rect class="solid teal blurred" x="30" y="158" width="70" height="64"/><text class="small" x="65" y="248">blurred</text>
  <g class="clipped">
    <circle class="solid pale" cx="205" cy="190" r="42"/><circle class="solid dark" cx="175" cy="190" r="48"/>
  </g>
  <text class="small" x="205" y="248">clipped</text>
</g>
<g class="small" transform="translate(690 0)">
  <rect class="code" y="274" width="270" height="44"/>
  <text class="mono" x="135" y="296">code <tspan class="teal">teal</tspan> <tspan class="idle">idle</tspan> <tspan class="bold bad">bold</tspan></text>
  <path class="grid" d="M0 340h50"/><text x="25" y="362">grid</text>
  <path class="line" d="M66 340h50"/><text x="91" y="362">line</text>
  <path class="line thick" d="M132 340h50"/><text x="157" y="362">thick</text>
  <path class="arrow dashed both" d="M198 340h72"/><text x="234" y="362">dashed</text><text x="234" y="386">both</text>
  <text class="start" y="420">small <tspan class="italic">italic</tspan></text><text class="medium end" x="270" y="420">medium</text>
  <text class="medium heading start" y="460">heading</text>
  <text class="large start" y="510">large</text><text class="huge end" x="270" y="496">huge</text>
</g>
</svg>`
