import type { Checkpoint } from '#exercise/addons/log-collector';
import type { ClusterParts } from '../../parts.ts';
import type { LogAnswer, LogDeed, LogOwner, LogQuestion } from './question.ts';

type Part = Pick<ClusterParts['addons/log-collector'], 'LogCollector'>;

/**
 * Lets a collector work on files that it cannot reach. It gets the texts that came with the question. For others it gets
 * nothing yet, and its wish is noted. What it sends and saves is done outside, in the same order.
 */
export function collectLogs(
  { LogCollector }: Part,
  { logs, texts }: LogQuestion,
  ownerOf: (path: string) => LogOwner,
): LogAnswer {
  const deeds: LogDeed[] = [];
  const wants: { file: string; position: number }[] = [];
  const checkpoints = new Map<string, Checkpoint | undefined>();
  for (const { path, checkpoint } of logs) checkpoints.set(path, checkpoint);
  const collector = new LogCollector({
    disk: {
      read(file, position) {
        const known = texts.find((each) => each.file === file && each.position === position);
        if (!known) wants.push({ file, position });
        return known?.text ?? '';
      },
    },
    store: {
      send(path, lines) {
        deeds.push({ do: 'send', path, owner: ownerOf(path), lines });
        return true;
      },
    },
    checkpoints: {
      get: (path) => checkpoints.get(path),
      save(path, checkpoint) {
        checkpoints.set(path, checkpoint);
        deeds.push({ do: 'save', path, owner: ownerOf(path), checkpoint });
      },
    },
  });
  collector.collect(logs.map(({ path, files }) => ({ path, files })));
  return { deeds, wants, gaps: collector.gaps };
}
