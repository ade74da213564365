/** Words that begin with one of these. Scripts without blanks between their words are found anywhere. */
function wordsOf(beginnings: string): RegExp {
  return new RegExp(`(?<![a-zà-ÿа-я])(?:${beginnings})`, 'u');
}

const days = 'days?\\b|tage?n?\\b|jours?\\b|d[ií]as?\\b|giorni|dagen|dagar|dni\\b|дн[еия]|天|日数';
const hours = 'hours?\\b|hrs\\b|stunden|heures|horas|ore\\b|uren|час|小时';

/** What the words of a column's name, or of a cell, suggest. They only add to what the cells' shapes tell. */
const hints = {
  days: wordsOf(days),
  hours: wordsOf(hours),
  extension: wordsOf(
    `exten|due|deadline|until|grace|slip|accommodat|extra time|${days}|\\p{L}*frist|\\p{L}*verläng|nachteil|fällig|prolong|délai|échéance|pr[oó]r+og|plazo|prazo|uitstel|продлен|срок|延期|延长|延長|截止|연장`,
  ),
  submitted: wordsOf(
    'submi|handed|turned in|upload|received|timestamp|abgabe|abgegeben|eingereicht|rendu|remis|dépôt|entreg|consegn|ingeleverd|сда[чн]|提交|提出|제출',
  ),
  late: wordsOf(
    '(?<!not )late(?:ness)?\\b|tardy|overdue|verspät|zu spät|retard|atras|retras|опозд|迟交|遅延|지각',
  ),
  excused: wordsOf('(?<!not )(?:excus|exempt|waive)|entschuldigt|befreit|dispens|免'),
  status: wordsOf(
    '\\p{L}*status|statut|estado|stato|role|rolle|rôle|rol\\b|статус|роль|状态|身份|角色',
  ),
  noGrade: wordsOf(
    'withdr|drop|inactive|suspend|unenrol|cancel|audit|wait ?list|assistant|ta$|tutor$|teacher$|instructor$|staff$|observer|guest|sick|ill$|abgemeldet|exmatrik|beurlaubt|krank|退课|退学|休学|助教',
  ),
  noWork: wordsOf(
    'missing|(?:no|not|un) ?(?:submi|graded|handed|turned|started)|keine abgabe|nicht abgegeben|未交|未提交',
  ),
  team: wordsOf('\\p{L}*team|[eé]quip[eo]|squadra|pair|bin[oô]me|tandem|команд|チーム|队|팀'),
  group: wordsOf('\\p{L}*grup|gro[eu]p|partner|partenaire|collab|member|групп|组|グループ'),
  section: wordsOf(
    'tut|lab\\b|section|seminar|recitation|übung|(?:mon|tues?|wed(?:nes)?|thu(?:rs)?|fri)(?:day)?\\b|montag|dienstag|mittwoch|donnerstag|freitag',
  ),
  /** Columns that platforms make for the points of an assignment, whatever it is called: Canvas, Brightspace, Blackboard, Moodle. */
  score:
    /\(\d+\)$|(?:current|final) (?:score|points|grade)$|<.*>$|\[total pts|\((?:real|percentage|letter)\)$/,
  /** What schools know of a learner, and points. */
  harmless: wordsOf(
    [
      'birth|dob\\b|geb|naissance|nacimiento|出生|age\\b|gender|sex\\b|geschlecht|性别|pronoun|preferred|nick|middle|phone|telefon|mobile|address|adresse|city|country|language|sprache',
      'program|major|degree|stud(?:y|ies|ien)|school|college|facult|department|institution|campus|course|class\\b|lecture|level|year|\\p{L}*semester|term\\b|credit|专业|院系|学院|班级',
      '(?:enrol|regist)\\p{L}* (?:date|time|on|at)|date (?:of )?(?:enrol|regist)|anmeldedatum|last (?:access|login|log in|seen|activ|download)|letzter zugriff|dernier accès|último acceso',
      'score|points|pts|marks?\\b|grade\\b|total|quiz|exam|midterm|attendance|punkte|分数|成绩|end.of.line|integration|root account',
    ].join('|'),
  ),
  /** Dates of a platform that say when it takes work, but not when work is late. */
  window: wordsOf(
    'cut.?off|allow submissions|letzte abgabemöglichkeit|abgabebeginn|submission (?:id|count)',
  ),
} as const;

/** Whether a text has words of one of these kinds. */
export function suggests(text: string, ...kinds: readonly (keyof typeof hints)[]): boolean {
  const words = text
    .normalize()
    .replace(/(?<=[a-z])(?=[A-Z])|_/g, ' ')
    .toLowerCase();
  return kinds.some((kind) => hints[kind].test(words));
}

/** Whether a column's name shows that it changes no grade. "Enrolment status" and "Late days (total)" do not. */
export function isHarmless(name: string): boolean {
  if (suggests(name, 'score', 'window')) return true;
  const isTelling = suggests(name, 'extension', 'submitted', 'late', 'excused', 'status', 'team');
  return !isTelling && !suggests(name, 'group', 'noGrade') && suggests(name, 'harmless');
}
