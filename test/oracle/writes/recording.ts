import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { oracleFolder } from '../subject.ts';
import type { Outcome, Sequence } from './sequence.ts';

const directory = `${oracleFolder}/writes/recordings`;

/** A sequence, and what the real server made of it. */
export interface Recording {
  readonly sequence: Sequence;
  readonly outcomes: readonly Outcome[];
}

export function listRecordings(): string[] {
  return readdirSync(directory).map((file) => file.replace(/\.jsonl$/, ''));
}

/** Writes one line for each write, followed by one for its outcome. */
export function writeRecording(name: string, { sequence, outcomes }: Recording): void {
  const steps = sequence.writes.flatMap((write, index) => [write, outcomes[index]]);
  const lines = [{ kind: sequence.kind }, ...steps].map((line) => `${JSON.stringify(line)}\n`);
  writeFileSync(`${directory}/${name}.jsonl`, lines.join(''));
}

export function readRecording(name: string): Recording {
  const lines = readFileSync(`${directory}/${name}.jsonl`, 'utf8').trim().split('\n');
  const [{ kind }, ...steps] = lines.map((line) => JSON.parse(line));
  return {
    sequence: { kind, writes: steps.filter((step) => 'verb' in step) },
    outcomes: steps.filter((step) => 'code' in step),
  };
}
