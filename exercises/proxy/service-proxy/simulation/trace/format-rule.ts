import type { IptablesMatch, IptablesRule } from 'course/kit';
import { joinClauses, t } from '#simulation';

/** Formats a rule's conditions, negated ones first, such as `to 10.96.0.7, port 80`. */
export function formatConditions({ matches }: IptablesRule): string {
  const sorted = matches.toSorted((a, b) => Number(b.not) - Number(a.not));
  const text = sorted.map(formatMatch).filter((each) => each !== '');
  return joinClauses(text) || t('any packet');
}

/** Formats a rule's target: the chain that it jumps to, or its action. */
export function formatTarget({ target }: IptablesRule): string {
  if (!target) return t('packet::counted');
  switch (target.kind) {
    case 'jump':
      return target.chain;
    case 'DNAT':
      return target.port === undefined ? target.address : `${target.address}:${target.port}`;
    case 'MARK':
      return t('mark 0x{value}', { value: target.value.toString(16) });
    default:
      return target.kind;
  }
}

/** Returns the probability of a rule's random match, or undefined if it has none. */
export function getMatchProbability({ matches }: IptablesRule): number | undefined {
  for (const match of matches) {
    if (match.kind === 'random') return match.not ? 1 - match.probability : match.probability;
  }
  return undefined;
}

/** Formats a fraction as a percentage, such as `33%`. */
export function formatPercent(share: number): string {
  return `${Math.round(share * 100)}%`;
}

function formatMatch(match: IptablesMatch): string {
  const text = formatPositiveMatch(match);
  return match.not && text ? t('not {condition}', { condition: text }) : text;
}

function formatPositiveMatch(match: IptablesMatch): string {
  switch (match.kind) {
    case 'source':
      return t('packet::from {address}', { address: match.network });
    case 'destination':
      return t('packet::to {address}', { address: match.network });
    case 'port':
      return t('port {port}', { port: match.port });
    case 'source-local':
      return t('from this node');
    case 'destination-local':
      return t('to this node');
    case 'mark':
      return t('packet::marked');
    case 'random':
      return t('random {percent}', { percent: formatPercent(match.probability) });
    case 'recent':
      return t('seen before');
    default:
      return '';
  }
}
