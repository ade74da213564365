import type { PacketOutcome, PacketStep } from './packet-path.ts';

/** Formats an outcome: `to 10.180.0.1:80, masqueraded` or `REJECT`. */
export function tellOutcome({ verdict, masqueraded, destination, port }: PacketOutcome): string {
  if (verdict !== 'ACCEPT') return verdict;
  return `to ${destination}:${port}${masqueraded ? ', masqueraded' : ''}`;
}

/**
 * Formats a packet's outcomes, sorted and with their probabilities: `33.3% to 10.180.0.1:80`. An outcome that is certain
 * has no percentage.
 */
export function tellOutcomes(outcomes: readonly PacketOutcome[]): string[] {
  const shares = new Map<string, number>();
  for (const outcome of outcomes) {
    const label = tellOutcome(outcome);
    shares.set(label, (shares.get(label) ?? 0) + outcome.probability);
  }
  return [...shares]
    .map(([label, share]) => {
      const percent = Number((share * 100).toFixed(1));
      return percent === 100 ? label : `${percent}% ${label}`;
    })
    .sort();
}

/** Formats a step as one line: `nat: -A KUBE-SERVICES ...`. If the rule didn't match, adds the condition that failed. */
export function tellStep({ table, rule, unmet }: PacketStep): string {
  return `${table}: ${rule.text}${unmet === undefined ? '' : ` (failed: ${unmet})`}`;
}
