import type { NftOperation, ProxiedPort } from 'course/kit';
import { renderKey, renderOperation } from '#nftables';
import { attachCalls, attachTrace } from '#suite';

/** A heading, such as a call, and the lines below it. */
export type Section = readonly [heading: string, lines: () => readonly string[]];

const maxLines = 12;
const maxLineChars = 200;

/**
 * Sets what a failure shows. Except in `course trace`, long sections are shortened, keeping the
 * first line that mentions `focus`.
 */
export function report(sections: readonly Section[], focus?: string): void {
  // A single entry, because folding would drop the earlier ones, which hold the input.
  attachCalls(() => [
    sections
      .flatMap(([heading, lines]) => [heading, ...shorten(lines(), focus).map(clip).map(indent)])
      .join('\n'),
  ]);
  attachTrace(() => sections.flatMap(([heading, lines]) => [heading, ...lines().map(indent)]));
}

export function portsSection(heading: string, ports: readonly ProxiedPort[]): Section {
  return [heading, () => ports.map(formatPort)];
}

export function transactionSection(operations: readonly NftOperation[]): Section {
  return ["Your result, in nft's syntax:", () => operations.map(renderOperation)];
}

function formatPort({ name, destinations, endpoints }: ProxiedPort): string {
  return `${name} at ${destinations.map(renderKey).join(' and ')}, endpoints [${endpoints.join(', ')}]`;
}

function shorten(lines: readonly string[], focus?: string): readonly string[] {
  if (lines.length === 0) return ['(none)'];
  if (lines.length <= maxLines) return lines;
  const middle = lines.slice(3, -1);
  const at = focus ? middle.findIndex((line) => line.includes(focus)) : -1;
  const gap = (count: number): string[] => (count > 0 ? [`… ${count} more`] : []);
  const kept =
    at < 0 ? gap(middle.length) : [...gap(at), middle[at]!, ...gap(middle.length - at - 1)];
  return [...lines.slice(0, 3), ...kept, lines.at(-1)!];
}

function clip(line: string): string {
  return line.length > maxLineChars ? `${line.slice(0, maxLineChars)}…` : line;
}

function indent(line: string): string {
  return `  ${line}`;
}
