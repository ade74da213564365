import type { Checkpoint } from '#exercise/addons/log-collector';
import type { ClusterParts } from '../../parts.ts';
import type {
  CollectLogsRequest,
  CollectLogsResponse,
  CollectorAction,
  LogOwner,
} from './request.ts';

type CollectorPart = Pick<ClusterParts['addons/log-collector'], 'LogCollector'>;

/**
 * Runs the exercise's collector, which has no file access. Reads are served from the chunks in the
 * request. Any other read returns nothing and is recorded, so that the caller can supply it next
 * time. Sends and saves are recorded for the caller to perform in order.
 */
export function collectLogs(
  { LogCollector }: CollectorPart,
  { logs, texts }: CollectLogsRequest,
  getOwner: (path: string) => LogOwner,
): CollectLogsResponse {
  const actions: CollectorAction[] = [];
  const pendingReads: { file: string; position: number }[] = [];
  const checkpoints = new Map<string, Checkpoint | undefined>();
  for (const { path, checkpoint } of logs) checkpoints.set(path, checkpoint);
  const collector = new LogCollector({
    disk: {
      read(file, position) {
        const chunk = texts.find((each) => each.file === file && each.position === position);
        if (!chunk) pendingReads.push({ file, position });
        return chunk?.text ?? '';
      },
    },
    store: {
      send(path, lines) {
        actions.push({ do: 'send', path, owner: getOwner(path), lines });
        return true;
      },
    },
    checkpoints: {
      get: (path) => checkpoints.get(path),
      save(path, checkpoint) {
        checkpoints.set(path, checkpoint);
        actions.push({ do: 'save', path, owner: getOwner(path), checkpoint });
      },
    },
  });
  collector.collect(logs.map(({ path, files }) => ({ path, files })));
  return { deeds: actions, wants: pendingReads, gaps: collector.gaps };
}
