import { type Choice, createChoice } from '#simulation';
import type { PeerView } from './peer.ts';
import { type RaftCluster, splitForPartition } from './raft-cluster.ts';

/** Returns the user's choices: for each node, then for the network, then for the cluster size. */
export function listChoices(cluster: RaftCluster, views: readonly PeerView[]): Choice[] {
  return [
    ...views.map(({ id, running }) =>
      running
        ? { id: `stop-${id}`, label: `stop node ${id}` }
        : { id: `start-${id}`, label: `restart node ${id}` },
    ),
    ...views.map(({ id }) =>
      cluster.isIsolated(id)
        ? { id: `join-${id}`, label: `reconnect node ${id}` }
        : { id: `cut-${id}`, label: `disconnect node ${id}` },
    ),
    ...views.map((view) => offerProposal(view, cluster.nextValue)),
    ...views.map(({ id }) => offerDelay(id, cluster)),
    offerPartition(views),
    createChoice('mend', 'repair all links', cluster.isFullyConnected && 'All links are working.'),
    cluster.isLossy
      ? { id: 'calm', label: 'stop dropping messages' }
      : { id: 'storm', label: 'drop one in three messages' },
    views.length === 5
      ? { id: 'three', label: 'start over with three nodes' }
      : { id: 'five', label: 'start over with five nodes' },
  ];
}

function offerProposal({ id, running, role }: PeerView, value: string): Choice {
  const choice = { id: `propose-${id}`, label: `propose "${value}" to node ${id}` };
  if (!running) return { ...choice, why: `Node ${id} isn't running.` };
  if (role === 'leader') return choice;
  return { ...choice, why: `Only the leader accepts proposals, and node ${id} is a ${role}.` };
}

function offerDelay(id: number, cluster: RaftCluster): Choice {
  const choice = { id: `hold-${id}`, label: `delay messages from node ${id}` };
  if (cluster.messagesFrom(id).length > 0) return choice;
  return { ...choice, why: `Node ${id} has no messages in flight.` };
}

function offerPartition(views: readonly PeerView[]): Choice {
  const [minority, majority] = splitForPartition(views);
  return { id: 'part', label: `partition ${minority.join(', ')} from ${majority.join(', ')}` };
}
