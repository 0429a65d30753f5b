/** Word lists for detecting the header, greeting and sign-off of an email. */

export const subject = { en: 'subject', fr: 'objet, sujet', de: 'betreff', es: 'asunto' }
export const sender = { en: 'from', fr: 'de', de: 'von', es: 'de' }

/** Other header fields. */
export const fields = {
  en: 'to, cc, bcc, date, sent, reply-to, attachments, importance',
  fr: 'à, pour, cci, envoyé, répondre à, pièces jointes',
  de: 'an, kopie, datum, gesendet, antwort an, anlagen',
  es: 'para, fecha, enviado, enviado el',
}

/** Subject prefixes of replies and forwarded mail. */
export const replyPrefixes = { en: 're, fw, fwd', fr: 'tr', de: 'aw, wg', es: 'rv' }

export const greetings = {
  en: 'dear, hi, hello, hey, good morning, good afternoon, good evening',
  fr: 'bonjour, bonsoir, salut, cher, chère, chers, chères, madame, monsieur',
  de: 'hallo, liebe, lieber, guten tag, guten morgen, sehr geehrte, sehr geehrter',
  es: 'hola, estimado, estimada, estimados, queridos, buenos días',
}

export const farewells = {
  en: `best, regards, best regards, kind regards, warm regards, best wishes, all the best, cheers, sincerely, yours,
    yours sincerely, yours faithfully, thanks, thank you, many thanks`,
  fr: 'cordialement, bien cordialement, bien à vous, amicalement, bonne journée, à bientôt, merci',
  de: 'viele grüße, liebe grüße, beste grüße, herzliche grüße, mit freundlichen grüßen, gruß',
  es: 'saludos, un saludo, saludos cordiales, atentamente',
}
