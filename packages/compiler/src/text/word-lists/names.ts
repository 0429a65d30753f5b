/** Words that tell people's names from other short phrases. */

/** What a name can have in lower case. */
export const nameParticles = {
  ar: 'al, el, bin, bint, binti, ibn',
  de: 'von, vom, zu, zur',
  es: 'del, los, las',
  fr: 'de, du, la, le',
  it: 'di, della, dei',
  nl: 'van, der, den, ten, ter',
  pt: 'da, das, dos',
}

/** Scripts without capitals show a name only by its family name. Those that also start common words are left out. */
export const familyNames = {
  ja: `佐藤, 鈴木, 高橋, 田中, 伊藤, 渡辺, 山本, 中村, 小林, 加藤, 吉田, 山田, 佐々木, 山口, 松本, 井上, 木村, 斎藤, 清水, 山崎,
    池田, 橋本, 阿部, 石川, 山下, 中島, 石井, 小川, 前田, 岡田, 長谷川, 藤田, 後藤, 近藤, 村上, 遠藤, 青木, 坂本`,
  ko: '김, 이, 박, 최, 정, 강, 조, 윤, 장, 권, 홍',
  zh: '王, 李, 张, 張, 刘, 劉, 陈, 陳, 杨, 楊, 黄, 黃, 赵, 趙, 吴, 吳, 徐, 孙, 孫, 胡, 朱, 郭, 林, 罗, 羅, 郑, 鄭, 梁, 宋, 唐, 韩, 冯, 邓',
}

/** Words of deadlines, remarks, groups and language models, which may have capitals too. */
export const nonNameWords = {
  en: `today, tomorrow, tonight, next, this, last, end, early, late, mid, noon, midnight, morning, evening, day, eve, week~,
    month, year~, quarter, spring, summer, autumn, fall, winter, christmas, easter, deadline, due, soon, launch, release,
    the, of, for, from, by, with, before, after, until, not, no, don't, never, only, please, ask, check~, see, call, send,
    keep, share, needs, review~, approv~, draft, final, pending, todo, internal, embargo~, restricted, unknown, anonymous,
    name, writer, ghost~, editor~, intern, client, customer, manager, lead, head, team, staff, group, board,
    committee, department, office, legal, marketing, sales, finance, engineering, security, support, resources,
    generated, assistant, agent, model, bot, chat~, code, codex, opus, sonnet, haiku, gemini, copilot, llama, mistral, grok,
    deepseek, qwen, cursor, anthropic, google, microsoft`,
  fr: 'demain, fin, prochain, semaine, pas, brouillon, interne, équipe, service, juridique',
  de: 'morgen, ende, anfang, mitte, nächste~, woche, bis, nicht, nur, entwurf, abteilung, redaktion',
  es: 'mañana, próximo, semana, borrador, interno, equipo',
  ko: '이번주, 이번달, 최종본, 최종안, 정오, 조만간, 홍보팀',
  ru: 'не, до, завтра, черновик, секретно, отдел',
}
