import type { ThemeColours } from './colours.ts'
import { mixColours } from './colours.ts'

export type MermaidSettings = Record<string, any>

/** Gap between participants, in SVG units. */
export const DEFAULT_ACTOR_MARGIN = 60

/** Font size of a diagram that keeps Mermaid's styling, in SVG units. */
export const NATIVE_FONT_SIZE = 22

/** Mermaid settings for large text and tight gaps. Mermaid's gaps are fixed, so a large font shrinks them. */
export function createLayoutConfig(code: string, font: string, size: number): MermaidSettings {
  const hasFrames = /^[ \t]*(?:loop|alt|opt|par|critical|break|rect)\b/m.test(code)
  // The classic look prints a large name across the participant's icon.
  const hasIcons = /^[ \t]*(?:create )?(?:participant|actor) .*@\{/m.test(code)
  return {
    theme: 'base',
    look: hasIcons ? 'neo' : 'classic',
    htmlLabels: true,
    fontFamily: font,
    fontSize: size,
    themeVariables: { fontFamily: font, fontSize: `${size}px` },
    flowchart: { padding: 15, nodeSpacing: 22, rankSpacing: 42, wrappingWidth: 300, minNodeWidth: 20 },
    state: { minNodeWidth: 20, wrappingWidth: 300 },
    er: { minNodeWidth: 20, entityPadding: 12 },
    class: { minNodeWidth: 20, hideEmptyMembersBox: true },
    sequence: {
      mirrorActors: false,
      height: 54,
      width: 226,
      actorMargin: DEFAULT_ACTOR_MARGIN,
      messageMargin: 3,
      // Mermaid leaves no room for the line of a message that has a formula.
      boxMargin: code.includes('$$') ? size + 8 : hasFrames ? 11 : 6,
      noteMargin: 8,
      diagramMarginX: 4,
      diagramMarginY: 2,
      actorFontSize: size,
      messageFontSize: size,
      noteFontSize: size - 4,
      actorFontWeight: 640,
      messageFontWeight: 600,
    },
  }
}

/** Themes Mermaid's own drawing. Nodes are neutral if the author uses colours, so that those stand out. */
export function createNativeTheme(code: string, { paper, ink, accent, isDark }: ThemeColours): MermaidSettings {
  const grey = (share: number): string => mixColours(paper, ink, share)
  const hasColours = /^[ \t]*(?:style|classDef|linkStyle|rect)[ \t]/m.test(code)
  return {
    themeCSS: `.edge-thickness-normal, .messageLine0, .messageLine1 { stroke-width: 2px }
      .edge-thickness-thick { stroke-width: 5px }
      .edgeLabel, .edgeLabel p, .labelBkg { background-color: ${paper} }
      foreignObject > div > div:has(math) { white-space: pre !important; padding-bottom: 8px }
      marker circle[fill=white] { fill: ${paper} }
      [class$=TitleText] { font-size: 1.1em; font-weight: 680; fill: ${ink} }`,
    themeVariables: {
      darkMode: isDark,
      background: paper,
      primaryColor: hasColours ? grey(0.05) : mixColours(paper, accent, 0.12),
      primaryBorderColor: hasColours ? grey(0.55) : accent,
      primaryTextColor: ink,
      secondaryColor: grey(0.08),
      secondaryTextColor: ink,
      tertiaryColor: grey(0.03),
      tertiaryBorderColor: grey(0.4),
      tertiaryTextColor: ink,
      lineColor: grey(0.65),
      arrowheadColor: grey(0.65),
      textColor: ink,
      titleColor: ink,
      edgeLabelBackground: paper,
      noteBkgColor: grey(0.06),
      noteBorderColor: grey(0.3),
      noteTextColor: ink,
      rowOdd: paper,
      rowEven: grey(0.05),
      useGradient: false,
    },
  }
}

const isObject = (value: unknown): value is MermaidSettings =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Merges settings deeply. Later ones win. */
export function mergeSettings(...all: MermaidSettings[]): MermaidSettings {
  const merged = new Map<string, unknown>()
  for (const [key, value] of all.flatMap(settings => Object.entries(settings))) {
    const previous = merged.get(key)
    if (value !== undefined)
      merged.set(key, isObject(previous) && isObject(value) ? mergeSettings(previous, value) : value)
  }
  return Object.fromEntries(merged)
}

/** Applies settings to one diagram with an init directive, since `initialize` is global. The last directive wins. */
export function appendSettings(code: string, settings: MermaidSettings): string {
  // Mermaid turns single quotes into double quotes before it parses the directive.
  return `${code.trimEnd()}\n%%{init: ${JSON.stringify(settings).replaceAll("'", String.raw`\u0027`)}}%%\n`
}
