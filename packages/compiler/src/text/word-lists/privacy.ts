/** Words with which authors try to mark content as private. */

const STAFF = ['teacher', 'instructor', 'lecturer', 'tutor', 'trainer', 'facilitator', 'examiner', 'grader', 'TA']
const STAFF_ONLY = [...STAFF.flatMap(role => [role, `${role}s`]), 'staff', 'teaching staff', 'course staff', 'faculty']
  .flatMap(people => [`${people} only`, `${people}-only`, `for ${people} only`, `${people} use only`])
  .join(', ')

/** What a comment or a class might say to hide the content after or inside it. */
export const hidingWords = {
  en: `hide, hidden, skip, private, secret, confidential, invisible, exclude, omit, ignore, noexport, no-export, no export,
    do not publish, don't publish, not public, ${STAFF_ONLY}`,
  fr: 'masquer, masqué, cacher, caché, privé, confidentiel, ignorer, ne pas publier',
  de: 'verstecken, versteckt, ausblenden, privat, vertraulich',
  es: 'ocultar, oculto, privado, confidencial',
}

/** Titles of text that isn't meant for the audience. */
export const privateTitles = {
  en: `speaker note, speaker notes, speaker's notes, presenter note, presenter notes, presenter's notes, private note,
    private notes, note to self, notes to self, teacher note, teacher notes, teacher's note, teacher's notes,
    teachers' notes, note to teachers, notes for teachers, instructor note, instructor notes, instructor's note,
    instructor's notes, note to instructors, notes for instructors, facilitator note, facilitator notes, do not publish,
    don't publish, ${STAFF_ONLY}`,
  fr: `note de l'orateur, notes de l'orateur, notes de l'oratrice, notes d'orateur, notes pour l'orateur,
    notes du présentateur, notes de la présentatrice, note privée, notes privées, note pour l'enseignant,
    notes pour l'enseignant, ne pas publier`,
  de: 'sprechernotizen, referentennotizen, private notizen',
  es: 'notas del orador, notas del presentador, notas privadas',
}

/** What any title can have in brackets, to say that its text isn't for the audience. */
export const privateQualifiers = {
  en: `do not publish, don't publish, not for publication, not for students, ${STAFF_ONLY}`,
  fr: `ne pas publier, ne pas diffuser, réservé aux enseignants, réservé à l'enseignant, enseignants uniquement,
    réservé au personnel, réservé aux formateurs, réservé aux correcteurs, réservé à l'équipe pédagogique`,
  de: 'nicht veröffentlichen, nur für lehrkräfte',
  es: 'no publicar, solo para docentes',
}

/** What a sentence starts with if it tells the speaker what to do. */
export const speakerInstructions = {
  en: `tell, ask, say, mention, remind, pause, explain, emphasize, emphasise, stress, demo, demonstrate, show, point out,
    point at, point to, talk about, introduce, discuss, joke, thank, spend, slow down, walk through, go through, give them,
    let them, have them, don't mention, do not mention, don't tell, do not tell, don't say, do not say, don't reveal,
    do not reveal, don't show, do not show, remember to say, remember to mention, remember to ask, remember to tell`,
  fr: `dire, demander, rappeler, expliquer, insister, montrer, mentionner, parler de, ne pas dire, faire une pause`,
  de: 'sagen, fragen, erwähnen, erklären, betonen, zeigen',
  es: 'decir, preguntar, mencionar, explicar, mostrar',
}

/** Words of a remark about the audience, rather than for it. */
export const backstageWords = {
  en: `audience, the students, the class will, attendees, this slide, next slide, speaker, presenter, to self, myself, todo,
    exam, the answer is, off the record, confidential, do not share, don't share, do not publish, don't publish`,
  fr: `auditoire, les élèves, les étudiants, cette diapo, cette diapositive, examen, la réponse est, confidentiel`,
  de: 'publikum, diese folie, klausur, vertraulich',
  es: 'audiencia, esta diapositiva, confidencial',
}
