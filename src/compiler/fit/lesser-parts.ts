/** What articles have at their end or their edge for those who read them on a page; in a short talk it goes first. */
const names = [
  'licen[cs]es?|licensing|copyright|legal(?: '
  + 'notice)?|disclaimers?|terms of use|privacy|code of conduct|contributing|contributors?|contact(?: us)?|support',
  'references?|bibliography|sources?|footnotes?|notes|citations?|credits?|acknowledge?ments?|thanks|authors?|about (?:me|us|the authors?)|funding',
  'further (?:reading|information|resources)|additional (?:reading|resources)|see also|related(?: '
  + '(?:work|posts|articles|links))?|(?:useful )?links|resources|read more',
  'change ?log|release notes|table of '
  + 'contents|contents|comments|share|subscribe|feedback|implementation history|appendix(?: .*)?|sponsors?',
  'mentions légales|références|bibliographie|remerciements|crédits|pour aller plus loin|voir aussi|liens(?: '
  + 'utiles)?|ressources|sommaire|à propos|annexes?|contribuer',
  'lizenz|impressum|literatur|quellen|danksagung|weiterführende (?:links|literatur)|siehe '
  + 'auch|licencia|referencias|agradecimientos|enlaces|bibliografía',
]
const RE_LESSER = new RegExp(`^(?:\\d+\\.? )?(?:${names.join('|')})$`, 'iu')

/** Whether a heading names a part that no talk needs. */
export function isLesser(heading: string): boolean {
  return RE_LESSER.test(heading.replace(/[^\p{L}\p{N}\s.]+/gu, ' ').replace(/\s+/g, ' ').trim().replace(/\.$/, ''))
}
