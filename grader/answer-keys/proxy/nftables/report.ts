import type { NftOperation, ProxiedPort } from 'course/kit';
import { renderKey, renderOperation } from '#nftables';
import { attachCalls, attachTrace } from '#suite';

/** A heading, such as a call, and the lines below it. */
export type Section = readonly [heading: string, lines: () => readonly string[]];

const maxLines = 14;

/** Sets what a failure shows. Long sections are shortened, except in `course trace`. */
export function report(...sections: readonly Section[]): void {
  attachCalls(() =>
    sections.map(([heading, lines]) => [heading, ...shorten(lines()).map(indent)].join('\n')),
  );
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

function shorten(lines: readonly string[]): readonly string[] {
  if (lines.length === 0) return ['(none)'];
  if (lines.length <= maxLines) return lines;
  return [...lines.slice(0, 4), `… ${lines.length - 6} more`, ...lines.slice(-2)];
}

function indent(line: string): string {
  return `  ${line}`;
}
