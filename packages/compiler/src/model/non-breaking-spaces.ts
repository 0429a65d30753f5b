/**
 * Inserts non-breaking spaces between a number and its unit. In French, also before `:;?!` (narrow) and `%`, inside
 * guillemets, and after a lone y or à. Messages can therefore be written with plain spaces.
 */
export function insertNonBreakingSpaces(text: string, language: string): string {
  const whole = text.replaceAll(/(?<=\d) (?=(?:CPU|Gi[Bo]|min|s|seconde?s?)\b)/g, '\u00A0')
  return language === 'fr'
    ? whole.replaceAll(/ (?=[:;?!])/g, '\u202F').replaceAll(/ (?=[»%])|(?<=«) |(?<= [yà]) /g, '\u00A0')
    : whole
}
