import { findDurationUnit } from './duration.ts';

/** Removes accents, so that `verspatet` matches `verspätet`. */
function stripAccents(text: string): string {
  return text.normalize('NFKD').replace(/\p{M}/gu, '');
}

/**
 * Matches words that start with one of the alternatives. Chinese, Japanese and Korean words match
 * anywhere.
 */
function prefixes(...alternatives: string[]): RegExp {
  return new RegExp(`(?<![a-zа-я])(?:${stripAccents(alternatives.join('|'))})`, 'u');
}

/** Like `prefixes`, but the alternatives must be whole words. */
function words(...alternatives: string[]): RegExp {
  return prefixes(`(?:${alternatives.join('|')})(?![a-zа-я])`);
}

/**
 * Multilingual keywords by topic. Class grading looks for them in roster headers, cells, file
 * contents and file names, to notice anything that could affect a grade, such as an extension or a
 * late submission.
 */
const vocabulary = {
  extension: prefixes(
    '(?<!file |name |code |lint |editor |\\.[a-z]+ )extensions?\\b(?!/)|extended (?:to|until|by)|(?:deadline|date) (?:is |was )?extended|grace (?:period|day|hour)|accommodat|(?:extra|more) (?:time|day|hour)',
    '(?:without|no) (?:a )?(?:late )?penalty|penalty waive',
    '\\p{L}*verläng|nachteil|prolong|pr[oó]r+og|uitstel|продлен|延期|延长|延長|연장',
  ),
  deadline: prefixes(
    'exten[ds]|due\\b|deadline|until|grace|\\p{L}*frist(?!gerecht)|fällig|délai|échéance|plazo|prazo|срок|截止',
  ),
  /** Late days or tokens that a student has or has used. */
  allowance: prefixes('late ?(?:day|hour|token|pass)|^tokens?$|slip\\b|delay\\b'),
  approval: words('approved|granted|agreed|ok|okay|genehmigt'),
  apology: words('sorry|apolog\\p{L}+|work'),
  everyone: words(
    'every(?:one|body)|all students|whole class|deadline (?:is |was )?(?:moved|postponed|extended)|new deadline|für alle|全体|所有人',
  ),
  submitted: prefixes(
    'submi|^timestamp$|handed|turned in|sent\\b|gesendet|upload|receiv|abgabe|abgegeben|eingereicht|eingang|rendu|remis|dépôt|entreg|consegn|ingeleverd|сда[чн]|提交|提出|제출',
  ),
  /** Automatically recorded times. They may be the submission time, but never a deadline. */
  modified: prefixes('creat|modif|updat|commit|push|(?:time)?stamp'),
  late: words(
    'late|lateness|overdue|past due|tardy|delayed|belated|after (?:the )?(?:deadline|due)',
    'verspae?t\\p{L}+|zu spae?t|nachgereicht\\p{L}*|nachreichung\\p{L}*|ue?berfae?llig|nach (?:der )?frist',
    'retards?|tardi(?:f|ve)s?|hors délai|tarde|tardi[oa]s?|atrasad[oa]s?|(?:re|a)traso|fuera de plazo|fora do prazo|ritardo',
    'te laat|for sent|försenad|forsinket|myöhässä|spóźnion\\p{L}*|po terminie|pozdě|gecikmiş|terlambat',
    'опозда\\p{L}*|просроч\\p{L}*|поздно|متاخر|迟交|遲交|晚交|补交|補交|逾期|遅延|遅れ|遅刻|期限後|期限切れ|지각|늦음|늦은',
  ),
  onTime: words(
    'on ?time|in time|not late|pünktlich|rechtzeitig|fristgerecht|nicht verspätet|à temps|a tiempo|no prazo|in tempo|op tijd',
    'вовремя|按时|准时|準時|期限内',
  ),
  /** Folders that teachers sort work into, besides those for late work. */
  sorting: words(
    're ?(?:submi(?:ssions?|ts?|tted)|uploads?)|regrades?|retakes?|redos?|make ?ups?|extended|lates',
    '(?:nach|neu)abgaben?|verlängerung|tutori(?:als?|um)|übungsgruppe|重交|重新提交|再提出|재제출',
  ),
  excused: prefixes(
    '(?<!not )(?:excus|exempt|(?<!penalty )waive)|do(?:n.t| not) grade|^ex$|entschuldigt|befreit|dispens|(?<!避)免(?!费)',
  ),
  /** Reasons why someone on the roster might not get a grade. */
  noGrade: prefixes(
    'withdr|drop|inactive|suspend|unenrol|cancel|audit|wait ?list|assistant|ta$|tutor$|teacher$|instructor$|staff$|observer|guest',
    'sick|ill\\b|abgemeldet|exmatrik|beurlaubt|krank|退课|退学|休学|助教',
  ),
  /** A label about joining or leaving the course, and a status that says the student is in it. */
  enrollment: prefixes(
    'enrol|regist(?!rar)|withdr|wait ?list|drop(?:ped)?\\b(?! off| box)|(?:late|date) add|add(?:ed)? (?:date|dt|on)\\b',
  ),
  enrolled: /^\W*(?:web |re ?)?(?:enroll?ed|registered)(?:\W+(?:web|late|add))*\W*$/,
  status: prefixes(
    '\\p{L}*status|statut|estado|stato|role|rolle|rol\\b|статус|роль|状态|身份|角色',
  ),
  /** Statuses meaning that work was submitted, wasn't submitted, or doesn't count. */
  hasWork: /^(?:submitted|turned in|handed in|abgegeben|zur bewertung abgegeben|已提交)/,
  noWork: prefixes(
    'missing|(?:no|not|un) ?(?:submi|graded|handed|turned|started)|keine abgabe|nicht abgegeben|未交|未提交',
  ),
  void: /^(?:draft|cancell?ed|retracted|invalid|rejected|deleted|entwurf|brouillon|borrador)\b/,
  chosenAttempt: /(?:active|selected|chosen|counted) (?:version|attempt)$/,
  team: prefixes('\\p{L}*team|equip[eo]|squadra|pair|binôme|tandem|команд|チーム|队|팀'),
  group: prefixes('\\p{L}*grup|gro[eu]p|partner|partenaire|collab|member|групп|组|グループ'),
  section: prefixes(
    'tut|td\\d*\\b|section|seminar|recitation|discussion|übung|(?:mon|tues?|wed(?:nes)?|thu(?:rs)?|fri)(?:day)?\\b|montag|dienstag|mittwoch|donnerstag|freitag',
  ),
  /** A lab can be a section or a pair. */
  lab: words('lab'),
  /** Columns that platforms add for an assignment's points or its upload window. */
  platformColumn:
    /\(\d+\)$|(?:current|final) (?:score|points|grade)$|<.*>$|\[total pts|\((?:real|percentage|letter|grade)\)$|cut ?off|late due|allow submissions|letzte abgabemoglichkeit|abgabebeginn|submission (?:id|count)/,
  /** Personal details, scores, and timestamps that are unrelated to the submission. */
  irrelevant: prefixes(
    'birth|dob\\b|geb|naissance|nacimiento|出生|age\\b|gender|sex\\b|geschlecht|性别|pronoun|preferred|nick|middle|phone|telefon|mobile|address|adresse|city|country|language|sprache',
    'program|major|degree|stud(?:y|ies|ien)|school|college|facult|department|institution|campus|course|class\\b|lecture|level|year|\\p{L}*semester|term\\b|credit|专业|院系|学院|班级',
    '(?:enrol|regist)\\p{L}* (?:date|time|on|at)|date (?:of )?(?:enrol|regist)|anmeldedatum|last (?:seen|activ)|access(?:ed)?\\b|log ?in|letzter zugriff|dernier accès|último acceso',
    'score|points|pts|mark(?:s|ed)?\\b|grad(?:e[ds]?\\b|ing)|bewert|total|sum\\b|average|quiz|exam|midterm|attendance|absences|punkte|分数|成绩|end of line|integration|root account',
    'releas|export|download|generated|closes?\\b|opens?\\b|(?:un)?lock|runtime|execution|elapsed|timeout',
  ),
} as const;
type Topic = keyof typeof vocabulary;

/**
 * Returns whether `text` has a keyword from any of these topics. `dueDate`, `due_date` and
 * `Due Date` are equivalent.
 */
export function mentions(text: string, ...topics: readonly Topic[]): boolean {
  const normalized = normalizeWords(text);
  return topics.some((topic) => vocabulary[topic].test(normalized));
}

/** Lists every topic that `text` has a keyword from. */
export function listTopics(text: string): string[] {
  const normalized = normalizeWords(text);
  return Object.entries(vocabulary).flatMap(([topic, words]) =>
    words.test(normalized) ? topic : [],
  );
}

/** Returns what is left of `text`, in lowercase, without the keywords from these topics. */
export function removeKeywords(text: string, ...topics: readonly Topic[]): string {
  const keywords = topics.map((topic) => vocabulary[topic].source).join('|');
  return normalizeWords(text).replace(new RegExp(`(?:${keywords})(?![a-z])`, 'gu'), ' ');
}

function normalizeWords(text: string): string {
  return stripAccents(text)
    .replace(/(?<=\p{Ll})(?=\p{Lu})|(?<=\p{LC})(?=\p{Lo})|(?<=\p{Lo})(?=\p{LC})|[\s_-]+/gu, ' ')
    .trim()
    .toLowerCase();
}

/**
 * Returns true if `text` marks work as late, false if it marks it as on time, and undefined
 * otherwise.
 */
export function parseLateMark(text: string): boolean | undefined {
  if (mentions(text, 'onTime')) return false;
  return mentions(text, 'late') || undefined;
}

/** A column in our exports. It's never read back, because an export can be another week's roster. */
export const extensionColumn = 'extension days (read only)';

/**
 * Returns whether a field's label shows that it can't affect a grade. "Enrollment status" and "Late
 * days (total)" can.
 */
export function isIrrelevantField(label: string, value = ''): boolean {
  if (mentions(value, 'noGrade', 'extension')) return false;
  const isFileType = /^\.?(?:ts|js|json|md|txt|pdf|docx|zip|gz)$/.test(value);
  if (isFileType || label.endsWith(extensionColumn) || mentions(label, 'platformColumn'))
    return true;
  const isAboutTime =
    mentions(label, 'extension', 'deadline', 'allowance', 'submitted', 'late') ||
    findDurationUnit(label) === 'days';
  const isAboutPeople = mentions(label, 'excused', 'noGrade', 'status', 'team', 'group');
  return mentions(label, 'irrelevant') && !isAboutTime && !isAboutPeople;
}
