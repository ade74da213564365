import { parseTime } from 'course/kit';
import type { WebRequest } from '#exercise/addons/ingress-router';
import { banner, chip, type Drawing, type Span, showPanels, span, t } from '#simulation';
import { dayMs, type Verdict } from './judge-rules.ts';

const styles = {
  wins: { symbol: '✓', tone: 'good' },
  loses: { symbol: '·', tone: 'plain' },
  'no match': { symbol: '✗', tone: 'dim' },
} as const;
const columns = [0, 9, 23, 31, 42];

/** Draws the request, and every rule with the reason why it won or lost. */
export function drawRules({ host, path }: WebRequest, verdicts: readonly Verdict[]): Drawing {
  const winner = verdicts.find(({ outcome }) => outcome === 'wins');
  const route = [
    span(`${host}${path}`, 'strong'),
    winner ? span(`→ Service ${winner.rule.service.name}`, 'good') : span('→ 404', 'bad'),
  ];
  const header = [
    'Service',
    t('ingress::host'),
    t('ingress::type'),
    t('ingress::path'),
    t('ingress::result'),
  ];
  const rows = verdicts.map(buildRow);
  const legend = t('Matching rules are ranked by host, then type, path length and age.');
  return showPanels(
    [banner(t('ingress::request'), ...route)],
    [{ kind: 'table', widths: [5, 9, 4, 6, 12], columns, header, rows, legend: [legend] }],
  );
}

function buildRow({ rule, outcome, reason }: Verdict): Span[] {
  const { symbol, tone } = styles[outcome];
  const host = rule.host || t('ingress::(every host)');
  const cells = [rule.service.name, host, rule.pathType, rule.path].map((text) => span(text, tone));
  const day = parseTime(rule.ingress.metadata?.creationTimestamp ?? '') / dayMs;
  return [...cells, (outcome === 'wins' ? chip : span)(`${symbol} ${t(reason, { day })}`, tone)];
}
