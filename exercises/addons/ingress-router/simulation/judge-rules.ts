import { byAge } from 'course/kit';
import type { Rule, WebRequest } from '#exercise/addons/ingress-router';
import { joinWithAnd, msg, t } from '#simulation';

/** The exercise's module. */
export type RouterPart = typeof import('#exercise/addons/ingress-router');

/** What became of a rule, and why. `reason` is a message that may use its Ingress's `{day}`. */
export interface Verdict {
  readonly rule: Rule;
  readonly outcome: 'wins' | 'loses' | 'no match';
  readonly reason: string;
  /** A message that gives the same reason for all such `{rules}`. */
  readonly sentence: string;
}

/** The time between one Ingress's creation and the next. */
export const dayMs = 86_400_000;

const rankHost = ({ host }: Rule) => (host === '' ? 0 : host.startsWith('*.') ? 1 : 2);
const rankType = ({ pathType }: Rule) => Number(pathType === 'Exact');

/** The criteria, in the order that they apply. `compare` is positive if `a` is better. */
const criteria = [
  {
    compare: (a: Rule, b: Rule) => rankHost(a) - rankHost(b),
    wins: msg('wins: more specific host'),
    reason: msg('loses: less specific host'),
    sentence: msg('It beats {rules}, because its host is more specific.'),
  },
  {
    compare: (a: Rule, b: Rule) => rankType(a) - rankType(b),
    wins: msg('wins: Exact beats Prefix'),
    reason: msg('loses: Prefix, not Exact'),
    sentence: msg('It beats {rules}, because Exact beats Prefix.'),
  },
  {
    compare: (a: Rule, b: Rule) => a.path.length - b.path.length,
    wins: msg('wins: longer path'),
    reason: msg('loses: shorter path'),
    sentence: msg('It beats {rules}, because its path is longer.'),
  },
  {
    compare: (a: Rule, b: Rule) => byAge(b.ingress, a.ingress),
    wins: msg('wins: older, created day {day}'),
    reason: msg('loses: newer, created day {day}'),
    sentence: msg('It beats {rules}, because its Ingress is older.'),
  },
];
/** For a router that doesn't follow the criteria. */
const upset = {
  reason: msg('loses, but should win'),
  sentence: msg('The router should have preferred {rules}.'),
};
const mismatches = {
  host: { reason: msg("host doesn't match"), sentence: msg('The host rules out {rules}.') },
  path: { reason: msg("path doesn't match"), sentence: msg('The path rules out {rules}.') },
};

/** Asks the router for the winner and for the rules that match, and explains its answers. */
export function judgeRules(
  router: RouterPart,
  rules: readonly Rule[],
  request: WebRequest,
): Verdict[] {
  const name = router.findRule(rules, request)?.service.name;
  const winner = rules.find(({ service }) => service.name === name);
  const matches = (rule: Rule) => router.findRule([rule], request) !== undefined;
  const rivals = rules.filter((rule) => rule !== winner && matches(rule));
  const findDecider = (rival: Rule) => {
    const decider = winner && criteria.find(({ compare }) => compare(winner, rival) !== 0);
    return decider && decider.compare(winner, rival) > 0 ? decider : upset;
  };
  return rules.map((rule) => {
    if (rule === winner) {
      // The closest rival is the one that ties for the longest.
      const decider = criteria.findLast((each) => rivals.map(findDecider).includes(each));
      const reason =
        decider?.wins ?? (rivals.length > 0 ? msg('ingress::wins') : msg('wins: the only match'));
      return {
        rule,
        outcome: 'wins',
        reason,
        sentence: msg('The Service {rules} gets the request.'),
      };
    }
    if (rivals.includes(rule)) return { ...findDecider(rule), rule, outcome: 'loses' };
    const matchesHost = matches({ ...rule, pathType: 'Prefix', path: '/' });
    return { ...mismatches[matchesHost ? 'path' : 'host'], rule, outcome: 'no match' };
  });
}

/** Describes the winner, then the rules that it beats, then those that don't match. */
export function describeVerdicts(verdicts: readonly Verdict[]): string[] {
  const sorted = ['wins', 'loses', 'no match'].flatMap((outcome) =>
    verdicts.filter((verdict) => verdict.outcome === outcome),
  );
  const sentences = [...new Set(sorted.map(({ sentence }) => sentence))].map((sentence) => {
    const alike = verdicts.filter((verdict) => verdict.sentence === sentence);
    return t(sentence, { rules: joinWithAnd(alike.map(({ rule }) => rule.service.name)) });
  });
  if (sorted[0]?.outcome === 'wins') return sentences;
  return [t('No rule matches, so the router responds with a 404.'), ...sentences];
}
