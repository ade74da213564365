import type { Row } from './row.ts';

/** Digits after the point, by unit. */
const digits: Record<string, number> = { '/s': 1, '%': 2, 's cpu': 2 };

/** A row as a line to read. */
export function tellRow({ name, ours, peer, theirs, unit, target, met }: Row): string {
  const figures = `${figure(ours, unit)}  ${peer.padEnd(24)} ${figure(theirs, unit)}`;
  const ratio = (ours / theirs).toFixed(2).padStart(6);
  const line = `${name.padEnd(30)} ${figures}  ratio ${ratio}`;
  return target ? `${met ? '✓' : '✗'} ${line}  target ${target}` : `  ${line}`;
}

function figure(value: number, unit: string): string {
  return `${value.toFixed(digits[unit] ?? 0).padStart(6)} ${unit.padEnd(5)}`;
}
