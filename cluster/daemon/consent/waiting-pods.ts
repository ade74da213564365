import type { Pod } from 'course/kit';
import { consentMessage } from '#kubernetes-logic';
import { findCluster } from '../running-cluster.ts';
import { getThrowawayRoot } from '../throwaway-info.ts';

/** Counts the Pods that are waiting for consent, in a workspace's own and throwaway clusters. */
export async function countPodsAwaitingConsent(workspace: string): Promise<number> {
  // A goal or a learner's file may have broken an apiserver.
  const lists = [workspace, getThrowawayRoot(workspace)].map((root) =>
    listPods(root).catch(() => []),
  );
  return (await Promise.all(lists)).flat().filter(isAwaitingConsent).length;
}

async function listPods(root: string): Promise<Pod[]> {
  const cluster = await findCluster(root);
  // Only a cluster without isolation has a remark. One that a debugger has paused wouldn't respond.
  if (!cluster?.remark || (await cluster.view()).halt) return [];
  return (await cluster.get<{ items: Pod[] }>('/api/v1/pods', 'application/json')).items;
}

function isAwaitingConsent({ status = {} }: Pod): boolean {
  const { initContainerStatuses, containerStatuses, ephemeralContainerStatuses } = status;
  return [initContainerStatuses, containerStatuses, ephemeralContainerStatuses].some((statuses) =>
    statuses?.some(({ state }) => state?.waiting?.message === consentMessage),
  );
}
