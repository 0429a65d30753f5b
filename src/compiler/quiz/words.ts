/** What stands before the right answer of a question. */
const answers = [
  '(?:the )?(?:(?:correct|right|best) )?(?:answers?|solutions?|response)',
  'answer key',
  '(?:la |les )?(?:bonnes? )?(?:réponses?|solutions?)(?: (?:correctes?|exactes?|attendues?))?',
  'corrigé',
  '(?:(?:richtige|korrekte) )?(?:antwort(?:en)?|lösung(?:en)?)',
  '(?:respuestas?|soluci(?:ón|ones)|risposta|soluzione|resposta|solução)(?: (?:correctas?|corretta|correta|certa))?',
]
/** What stands before the reason why it is right. */
const reasons = [
  'explanations?',
  'why',
  'rationale',
  'reason(?:ing)?',
  'feedback',
  'explications?',
  'justification',
  'pourquoi',
  'erklärung',
  'begründung',
  'explicaci(?:ón|ones)',
  'spiegazione',
  'explicação',
]

/** The opening of an answer, with its colon. */
export const RE_ANSWER = new RegExp(`^(?:${answers.join('|')})\\s*(?::\\s*|$)`, 'i')
/** The opening of an answer or of what belongs to it. */
export const RE_BEHIND = new RegExp(`^(?:${[...answers, ...reasons].join('|')})\\s*(?::|$)`, 'i')
/** The letter of an answer that one may choose: `(A)`, `b)`, `C.` */
export const RE_LETTER = /^\(?([a-h])[).:](?:\s+|$)/i
