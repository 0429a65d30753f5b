import { languages, resolveLanguage } from '#client/messages'
import { chooseLanguage } from '#client/site'

/** `fr.html` forces French regardless of the reader's preference. Many hosts serve it as `fr`. */
const pageName = location.pathname.replace(/^.*\/|\.html$/g, '')
export const language = resolveLanguage(languages.includes(pageName) ? pageName : (chooseLanguage(languages) ?? 'en'))
