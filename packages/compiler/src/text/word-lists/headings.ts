/** Word lists for classifying headings. */

/** Sections that are meant for readers and not for a talk. */
export const optionalSectionTitles = {
  en: `license, licenses, licence, licences, licensing, copyright, legal, legal notice, disclaimer, disclaimers,
    terms of use, privacy, code of conduct, contributing, contributor, contributors, contact, contact us, support,
    reference, references, bibliography, source, sources, footnote, footnotes, notes, citation, citations, credit,
    credits, acknowledgment, acknowledgments, acknowledgement, acknowledgements, thanks, author, authors, about me,
    about us, about the author, about the authors, funding, further reading, further information, further resources,
    additional reading, additional resources, see also, related, related work, related posts, related articles,
    related links, links, useful links, resources, read more, changelog, change log, release notes, table of contents,
    contents, comments, share, subscribe, feedback, implementation history, sponsor, sponsors`,
  fr: `mentions légales, références, bibliographie, remerciements, crédits, pour aller plus loin, voir aussi, liens,
    liens utiles, ressources, sommaire, à propos, annexe, annexes, contribuer`,
  de: 'lizenz, impressum, literatur, quellen, danksagung, weiterführende links, weiterführende literatur, siehe auch',
  es: 'licencia, referencias, agradecimientos, enlaces, bibliografía',
}

/** In a `<summary>`, these announce the solution of an exercise. */
export const solutionNouns = {
  en: 'solution, solutions, answer, answers',
  fr: 'réponse, réponses, corrigé',
  de: 'lösung, lösungen, antwort, antworten',
  es: 'solución, solucion, respuesta',
  it: 'soluzione, risposta',
  pt: 'solução, resposta',
}

/** In a title, these announce the plan of a talk. */
export const agendaWords = {
  en: 'agenda, outline, plan, program, programme, schedule, roadmap, today, topics, this talk, what we, what you',
  fr: "ordre du jour, déroulé, aujourd'hui",
  de: 'tagesordnung, gliederung, ablauf, programm, heute',
  es: 'programa, orden del día, hoy',
}
