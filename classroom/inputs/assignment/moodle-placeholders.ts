// What a Moodle grading worksheet has in place of a group's name if a student is in no group, or in
// several. Upstream: col_team in mod/assign/gradingtable.php, and the language packs.

/** The `defaultteam` string, which is used if such students may still submit. */
const defaultGroupPattern =
  /^(?:default group|standard-?gruppe?|standaard groep|groupe par défaut|grupo (?:predeterminado|predefinido|padrão|por defecto)|gruppo di default|grup (?:per defecte|per omissió|implicit)|förvald grupp|varsayılan grup|berezko taldea|talde lehenetsia|numatyta grupė|προεπιλεγμένη ομάδα|группа по умолчанию|типова група|默认[分小]组|デフォルトグループ|기본 모둠)$/i;

/**
 * A phrase that the `multipleteamsgrader` and `noteamgrader` strings have, which say that the student
 * can't submit. The rest of their wording changes between versions.
 */
const cannotSubmitPattern =
  /unable to make submissions|member of more than one group|abgabe von aufgaben ist nicht möglich|impossible donc de remettre|por lo que no (?:puede añadir|es posible realizar) entregas|non pode facer entregas|não pode (?:fazer submissões|submeter trabalhos)|de fazer envios|non puoi effettuare consegne|kan geen inzendingen doen|kan därför inte ladda upp|permisos per fer trameses|trimite răspunsuri|gönderim yapamıyor|ezin du bidalketarik|todėl negali(?:te)? pateikti|σε θέση να υποβάλε|не может отправлять ответы|не може відправляти відповіді|здати завдання не можна|无法提交作业|提出することはできません|제출물을 만들 수 없습니다/i;

/** Returns whether a cell is one of these placeholders. */
export function isGroupPlaceholder(text: string): boolean {
  return defaultGroupPattern.test(text) || cannotSubmitPattern.test(text);
}
