const ANSWER_LABELS = [
  '(?:the )?(?:(?:correct|right|best) )?(?:answers?|solutions?|response)',
  'answer key',
  '(?:la |les )?(?:bonnes? )?(?:réponses?|solutions?)(?: (?:correctes?|exactes?|attendues?))?',
  'corrigé',
  '(?:(?:richtige|korrekte) )?(?:antwort(?:en)?|lösung(?:en)?)',
  '(?:respuestas?|soluci(?:ón|ones)|risposta|soluzione|resposta|solução)(?: (?:correctas?|corretta|correta|certa))?',
]
const EXPLANATION_LABELS = [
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

/** An answer label with its colon. */
export const RE_ANSWER = new RegExp(`^(?:${ANSWER_LABELS.join('|')})\\s*(?::\\s*|$)`, 'i')
export const RE_ANSWER_OR_EXPLANATION = new RegExp(
  `^(?:${[...ANSWER_LABELS, ...EXPLANATION_LABELS].join('|')})\\s*(?::|$)`,
  'i',
)
/** The letter of a choice: `(A)`, `b)`, `C.` */
export const RE_LETTER = /^\(?([a-h])[).:](?:\s+|$)/i
/** The letters at the start of an answer: `b) …`, `a, c`, `b and d.` A letter before a word is an article. */
export const RE_LETTERS = /^\(?[a-h](?:\)?(?:, ?|,? (?:and|et|und|y|&) )\(?[a-h])*(?=[).:]|\s[(–—-]|$)/
