import { type Choice, createChoice, joinItems, t } from '#simulation';
import type { PeerView } from './peer.ts';
import { type RaftCluster, splitForPartition } from './raft-cluster.ts';

/** Returns the choices that a challenge has too: those for each node, and then two more. */
export function listChoices(cluster: RaftCluster, views: readonly PeerView[]): Choice[] {
  const forEachNode = (offer: (view: PeerView, cluster: RaftCluster) => Choice): Choice[] =>
    views.map((view) => ({ ...offer(view, cluster), target: String(view.id) }));
  return [
    ...[offerStop, offerDisconnect, offerProposal, offerDelay].flatMap(forEachNode),
    { id: 'wait', label: t('run until a role changes') },
    createChoice(
      'mend',
      t('raft::repair all links'),
      cluster.isFullyConnected && t('raft::All links are working.'),
    ),
  ];
}

/** Returns the choices that only free play has. */
export function listFreePlayChoices(cluster: RaftCluster, views: readonly PeerView[]): Choice[] {
  return [
    offerPartition(views),
    cluster.isLossy
      ? { id: 'calm', label: t('stop dropping messages') }
      : { id: 'storm', label: t('drop one in three messages') },
    views.length === 5
      ? { id: 'three', label: t('start over with three nodes') }
      : { id: 'five', label: t('start over with five nodes') },
  ];
}

function offerStop({ id, running }: PeerView): Choice {
  return running
    ? { id: `stop-${id}`, label: t('raft::stop node {id}', { id }) }
    : { id: `start-${id}`, label: t('raft::restart node {id}', { id }) };
}

function offerDisconnect({ id }: PeerView, cluster: RaftCluster): Choice {
  return cluster.isIsolated(id)
    ? { id: `join-${id}`, label: t('raft::reconnect node {id}', { id }) }
    : { id: `cut-${id}`, label: t('raft::disconnect node {id}', { id }) };
}

function offerProposal({ id, running, role }: PeerView, { nextValue: value }: RaftCluster): Choice {
  const choice = { id: `propose-${id}`, label: t('propose "{value}" to node {id}', { value, id }) };
  if (!running) return { ...choice, why: t("raft::Node {id} isn't running.", { id }) };
  if (role === 'leader') return choice;
  const why =
    role === 'candidate'
      ? t('Only the leader accepts proposals, and node {id} is a candidate.', { id })
      : t('Only the leader accepts proposals, and node {id} is a follower.', { id });
  return { ...choice, why };
}

function offerDelay({ id }: PeerView, cluster: RaftCluster): Choice {
  return createChoice(
    `hold-${id}`,
    t('delay messages from node {id}', { id }),
    cluster.messagesFrom(id).length === 0 && t('Node {id} has no messages in flight.', { id }),
  );
}

function offerPartition(views: readonly PeerView[]): Choice {
  const [minority, majority] = splitForPartition(views).map((ids) => joinItems(ids.map(String)));
  return {
    id: 'part',
    label: t('partition {minority} from {majority}', { minority: minority!, majority: majority! }),
  };
}
