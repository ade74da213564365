import type { IptablesMatch, IptablesRule } from 'course/kit';

/** Formats a rule's conditions, negated ones first, such as `to 10.96.0.7, port 80`. */
export function formatConditions({ matches }: IptablesRule): string {
  const sorted = matches.toSorted((a, b) => Number(b.not) - Number(a.not));
  const text = sorted.map(formatMatch).filter((each) => each !== '');
  return text.join(', ') || 'any packet';
}

/** Formats a rule's target: the chain that it jumps to, or its action. */
export function formatTarget({ target }: IptablesRule): string {
  if (!target) return 'counted';
  switch (target.kind) {
    case 'jump':
      return target.chain;
    case 'DNAT':
      return target.port === undefined ? target.address : `${target.address}:${target.port}`;
    case 'MARK':
      return `mark 0x${target.value.toString(16)}`;
    default:
      return target.kind;
  }
}

/** Returns the probability of a rule's random match, or undefined if it has none. */
export function getMatchProbability({ matches }: IptablesRule): number | undefined {
  for (const match of matches)
    if (match.kind === 'random') return match.not ? 1 - match.probability : match.probability;
  return undefined;
}

/** Formats a fraction as a percentage, such as `33%`. */
export function formatPercent(share: number): string {
  return `${Math.round(share * 100)}%`;
}

function formatMatch(match: IptablesMatch): string {
  const text = formatPositiveMatch(match);
  return match.not && text ? `not ${text}` : text;
}

function formatPositiveMatch(match: IptablesMatch): string {
  switch (match.kind) {
    case 'source':
      return `from ${match.network}`;
    case 'destination':
      return `to ${match.network}`;
    case 'port':
      return `port ${match.port}`;
    case 'source-local':
      return 'from this node';
    case 'destination-local':
      return 'to this node';
    case 'mark':
      return 'marked';
    case 'random':
      return `random ${formatPercent(match.probability)}`;
    case 'recent':
      return 'seen before';
    default:
      return '';
  }
}
