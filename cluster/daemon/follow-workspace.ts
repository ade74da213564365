import type { CoreSupervisor } from '../supervisor/core-supervisor.ts';
import {
  type PartsWatcher,
  type WatchPartsOptions,
  watchParts,
} from '../supervisor/saves/watch-parts.ts';
import { clusterNow } from '../supervisor/steady-clock.ts';
import { replaceFile } from '../supervisor/store/replace-file.ts';
import type { ClusterFolder } from './cluster-folder.ts';
import type { ActivityLog } from './control/activity-log.ts';
import type { FailureLog } from './failure-log.ts';

interface FollowOptions extends Omit<WatchPartsOptions, 'report' | 'reportDropped'> {
  readonly core: CoreSupervisor;
  readonly folder: ClusterFolder;
  readonly activity: ActivityLog;
  readonly faults: FailureLog;
}

/** Keeps the cluster's parts in step with the learner's files, and logs each change. */
export function followWorkspace(options: FollowOptions): {
  parts: PartsWatcher;
  partProblems: ReadonlyMap<string, string>;
} {
  const { core, folder, activity, faults } = options;
  const partProblems = new Map<string, string>();
  const usedIds = new Set(options.candidates);
  const saveUsedIds = () => {
    for (const id of core.learnerIds) usedIds.add(id);
    replaceFile(folder.ownParts, JSON.stringify([...usedIds]));
  };
  const clearProblems = (id: string) => {
    partProblems.delete(id);
    for (const { name, parts } of core.components) {
      if (parts.includes(id as never)) faults.clear(name);
    }
  };
  const recordEvent = (id: string, problem?: string) =>
    activity.recordEvent({
      at: clusterNow(),
      warning: problem !== undefined,
      object: `Component ${id}`,
      reason: problem ? 'NotExchanged' : 'Exchanged',
      message: problem ?? 'the cluster is now using your new file',
    });
  saveUsedIds();
  const parts = watchParts({
    ...options,
    report({ id }, problem) {
      if (problem) partProblems.set(id, problem);
      else {
        clearProblems(id);
        saveUsedIds();
      }
      recordEvent(id, problem);
    },
    reportDropped({ id }, message) {
      clearProblems(id);
      recordEvent(id, message);
    },
  });
  return { parts, partProblems };
}
