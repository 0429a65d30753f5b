import type { ResolvedSlidevOptions, SlidevData } from '@slidev/types'
import type { Plugin } from 'vite'
import type { BrandingConfig } from '#client/themes'
import { readFileSync } from 'node:fs'
import { resolveProjectPath } from '#base/paths'
import { getMessages } from '#client/messages'
import { holdStepKey, LOADING_SCREEN_ID, startLoadingScreen } from '#client/slidev'
import { escapeHtml } from '#client/text'
import { generateTokenCss, resolveTheme } from '#client/themes'

const STYLESHEET_PATH = resolveProjectPath('packages/client/src/slidev/loading-screen.css')
/** The start of the body in Slidev's page. */
const APP_ELEMENT = '<div id="app">'

function generateStyles({ theme, colours, tokens }: BrandingConfig): string {
  const { light, dark } = resolveTheme(theme, colours)
  return [
    generateTokenCss(`#${LOADING_SCREEN_ID}`, { ...light, ...tokens?.light }),
    generateTokenCss(`#${LOADING_SCREEN_ID}.is-dark`, { ...dark, ...tokens?.dark }),
    readFileSync(STYLESHEET_PATH, 'utf8'),
  ].join('\n')
}

function renderLoadingScreen({ config, headmatter }: SlidevData): string {
  const t = getMessages('status', String(config.htmlAttrs?.lang ?? headmatter.lang ?? 'en'))
  const label = escapeHtml(t('starting'))
  const scriptArguments = JSON.stringify([LOADING_SCREEN_ID, config.colorSchema]).replaceAll('<', '\\u003c')

  return `<div id="${LOADING_SCREEN_ID}" dir="auto">
<style>${generateStyles(headmatter.look ?? {}).replaceAll('<', '\\3c ')}</style>
<h1>${escapeHtml(String(config.title))}</h1>
<div role="progressbar" aria-label="${label}"></div>
<p>${label}</p>
<p role="alert" hidden>${escapeHtml(t('stalled'))}</p>
</div>
<script>(${startLoadingScreen})(...${scriptArguments})</script>
<script>(${holdStepKey})('${LOADING_SCREEN_ID}')</script>`
}

/** Puts the deck's title and a progress bar in the first response. The browser then loads hundreds of modules. */
export function createLoadingScreenPlugin({ data, mode }: ResolvedSlidevOptions): Plugin {
  return {
    name: 'podium:loading-screen',
    apply: () => mode === 'dev',
    transformIndexHtml: {
      // Vite would otherwise compile the styles first, and replace a `%NAME%` in the title.
      order: 'post',
      handler: html => html.replace(APP_ELEMENT, () => renderLoadingScreen(data) + APP_ELEMENT),
    },
  }
}
