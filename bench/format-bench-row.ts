import type { Row } from './row.ts';

/** Decimal places, by unit. */
const decimalsByUnit: Record<string, number> = { '/s': 1, '%': 2, 's cpu': 2 };

/** Formats a row as one line of the results table. */
export function formatBenchRow({ name, ours, peer, theirs, unit, target, met }: Row): string {
  const values = `${formatValue(ours, unit)}  ${peer.padEnd(24)} ${formatValue(theirs, unit)}`;
  const ratio = (ours / theirs).toFixed(2).padStart(6);
  const line = `${name.padEnd(30)} ${values}  ratio ${ratio}`;
  return target ? `${met ? '✓' : '✗'} ${line}  target ${target}` : `  ${line}`;
}

function formatValue(value: number, unit: string): string {
  return `${value.toFixed(decimalsByUnit[unit] ?? 0).padStart(6)} ${unit.padEnd(5)}`;
}
