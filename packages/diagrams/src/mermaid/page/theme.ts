import type { MermaidSettings, ThemeColours } from '#unfold/mermaid'
import { PORTRAIT_WIDTH } from '../portrait/size.ts'
import { DIAGRAM_BOX } from '../svg-utils.ts'

export type Scheme = 'light' | 'dark'

/** Copies of the colours in packages/client/src/styles/tokens.css, since Mermaid can't use CSS variables. */
const schemes = {
  light: {
    paper: '#fbfaf7',
    raised: '#f2f0ea',
    line: '#85817a',
    ink: '#1a1c20',
    hues: ['#0b47a1', '#b54300', '#007855', '#74104f', '#0a7490', '#5b3fb8', '#6f6a00', '#4d3900'],
    tints: ['#cfdcf5', '#f8dcb4', '#c6e8d9', '#f6d2e3', '#c8e7f5', '#ded5f6', '#e9e6ac', '#e8d5cb'],
    alert: '#f6c4c0',
  },
  dark: {
    paper: '#111417',
    raised: '#1b2025',
    line: '#7d868f',
    ink: '#ecebe6',
    hues: ['#80b3fe', '#ec7f48', '#92eec6', '#f98fd0', '#6fd3ee', '#b7a5fa', '#d5d36a', '#eed78f'],
    tints: ['#233c66', '#523c17', '#1c4a3b', '#542b45', '#124857', '#383168', '#49461e', '#553323'],
    alert: '#6e2622',
  },
} as const

/** Tints are too alike to match a thin slice with its legend. Neighbours also differ in lightness. The twelfth is ink. */
const SLICE_COLOURS = '#2f66d0 #f59a3c #147d52 #f7a8cf #7a35a8 #f5e04e #c9302c #6fd3ee #74491f #7fc75a #8d8f94'.split(
  ' ',
)

export function getThemeColours(scheme: Scheme): ThemeColours {
  const { paper, ink, hues } = schemes[scheme]
  return { paper, ink, accent: hues[0], isDark: scheme === 'dark' }
}

/** Settings for the types without arrows. Tints fill areas that carry text; hues draw lines and bars. */
export function createChartSettings(scheme: Scheme, type: string, isNarrow: boolean): MermaidSettings {
  const { width, height } = isNarrow ? { width: PORTRAIT_WIDTH, height: PORTRAIT_WIDTH } : DIAGRAM_BOX
  const { paper, raised, line, ink, tints, hues, alert } = schemes[scheme]
  const scale = Array.from({ length: 12 }, (_, i) => {
    const [tint, hue] = [tints[i % tints.length], hues[i % hues.length]]
    return [
      [`cScale${i}`, type === 'radar' ? hue : tint],
      [`cScaleLabel${i}`, ink],
      [`cScalePeer${i}`, line],
      [`cScaleInv${i}`, line],
      [`pie${i + 1}`, SLICE_COLOURS[i] ?? ink],
      [`git${i}`, hue],
      [`gitInv${i}`, hue],
      [`gitBranchLabel${i}`, paper],
      [`fillType${i}`, tint],
      [`venn${i + 1}`, hue],
    ]
  })
  return {
    // Multiplying hides a shape on a dark slide.
    themeCSS: `.link { mix-blend-mode: normal !important }
      .tick text { font-size: 14px }
      .grid .tick line { opacity: 0.3 }
      .node-icon-text { justify-content: center; overflow-wrap: anywhere }`,
    xyChart: { width, height },
    architecture: isNarrow ? { padding: 28, idealEdgeLengthMultiplier: 0.8 } : undefined,
    pie: { legendPosition: isNarrow ? 'bottom' : 'right' },
    quadrantChart: { chartWidth: width, chartHeight: height },
    gantt: { useWidth: 868, fontSize: 15, sectionFontSize: 15, barHeight: 28, barGap: 6, leftPadding: 120 },
    themeVariables: {
      ...Object.fromEntries(scale.flat()),
      darkMode: scheme === 'dark',
      background: paper,
      primaryColor: raised,
      primaryTextColor: ink,
      primaryBorderColor: line,
      secondaryColor: tints[0],
      tertiaryColor: paper,
      lineColor: line,
      textColor: ink,
      titleColor: ink,
      useGradient: false,
      pieStrokeColor: paper,
      pieOuterStrokeColor: line,
      pieOpacity: '1',
      pieSectionTextSize: '18px',
      pieLegendTextSize: '18px',
      commitLabelColor: ink,
      commitLabelBackground: raised,
      // Mermaid draws a section's band at a fifth of this colour's strength.
      sectionBkgColor: line,
      altSectionBkgColor: paper,
      sectionBkgColor2: line,
      taskBkgColor: tints[0],
      taskBorderColor: line,
      activeTaskBkgColor: tints[2],
      activeTaskBorderColor: hues[2],
      doneTaskBkgColor: raised,
      critBkgColor: alert,
      taskTextColor: ink,
      taskTextOutsideColor: ink,
      taskTextDarkColor: ink,
      gridColor: line,
      excludeBkgColor: raised,
      archGroupBorderColor: line,
      archEdgeColor: line,
      archEdgeArrowColor: line,
      xyChart: { plotColorPalette: hues.join(',') },
    },
  }
}

/** For the markup of `registerIcons`. Logos are made for a light background. */
export function createIconStyles(scheme: Scheme): string {
  const tile = scheme === 'dark' ? schemes.light.paper : 'none'
  return `.icon-tile { fill: ${tile} !important; stroke: none !important }
    .pack-icon { color: ${schemes[scheme].ink}; fill: black }`
}

/** Shows Podium's classes in Mermaid's drawing, unless the author defines them. */
export function createClassStyles(source: string, scheme: Scheme): string {
  const { hues, ink } = schemes[scheme]
  const outline = (style: string): string => `> rect, & > path, & > polygon, & > circle, & > g > path { ${style} }`
  const mark = (sign: string): string => `.nodeLabel p::before { content: "${sign} " }`
  const rules = {
    focus: [outline(`stroke: ${hues[0]}; stroke-width: 5px`)],
    contrast: [outline(`stroke: ${hues[1]}; stroke-width: 5px`)],
    good: [outline(`stroke: ${hues[2]}; stroke-width: 3px`), mark('✓')],
    bad: [outline(`stroke: ${scheme === 'dark' ? '#ff9a90' : '#a82a20'}; stroke-width: 3px`), mark('✕')],
    muted: [outline(`fill: none; stroke: ${ink}; stroke-dasharray: 5 4`)],
    plain: [outline('fill: none; stroke: none')],
  }
  return Object.entries(rules)
    .filter(([name]) => source.includes(name) && !new RegExp(`classDef +[\\w,-]*\\b${name}\\b`).test(source))
    .flatMap(([name, list]) => list.map(rule => `& ${rule}`.replaceAll('&', `.node.${name}`)))
    .join('\n')
}
