import { joinWithAnd, msg, t } from '#simulation';
import type { Chapter } from './chapter.ts';
import { describePendingDeployment } from './connections.ts';
import { editDeployment } from './web-state.ts';

export const lostLeader: Chapter = {
  title: msg('etcd loses its leader'),
  start(cluster) {
    const { etcd } = cluster;
    const old = etcd.leader;
    etcd.stop(old.id);
    editDeployment(cluster, { replicas: 4 });
    const { id, term } = etcd.leader;
    return [
      t(
        'etcd has three members, and member {id} is the leader for term {term}. It crashes just as you ask for a fourth Pod.',
        { id: old.id, term: old.term },
      ),
      t(
        "Your request has to wait. (If it timed out, you'd get an error and retry.) The other two members stop hearing from the leader, so they elect member {id} for term {term}. Two out of three is a majority, so they can store your change, and nothing is lost.",
        { id, term },
      ),
    ];
  },
  describePending: describePendingDeployment,
  summarize({ etcd }) {
    const stopped = etcd.restart();
    return [
      t('etcd member {id} restarts and catches up on the changes it missed.', {
        id: joinWithAnd(stopped.map(String)),
      }),
    ];
  },
  timeoutSeconds: 60,
};
