/** These often start a comment, so their capital letter doesn't make them a name. */
export const OPENING_WORDS = {
  labels: 'todo fixme xxx tbd wip hack nb ok note',
  en: `add ask avoid change check clarify compare consider cut delete drop explain find fix improve keep mention merge
    move remember remove rename rephrase replace review reword rewrite say shorten show simplify split translate try
    update verify also maybe perhaps please should i we demo draft example idea important recap reminder summary tip
    warning make use this that these the why how what when where is does can`,
  fr: `ajouter améliorer changer clarifier comparer corriger couper demander déplacer dire enlever essayer éviter
    expliquer faire garder mentionner mettre montrer penser préciser raccourcir rappeler réécrire reformuler relire
    remplacer renommer revoir simplifier supprimer traduire trouver vérifier je nous astuce attention brouillon
    exemple idée rappel remarque résumé utiliser pourquoi comment ce cette ces`,
}
