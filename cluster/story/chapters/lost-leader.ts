import { whatTheDeploymentLacks } from './connections.ts';
import type { Scene } from './scene.ts';
import { edit } from './view.ts';

export const lostLeader: Scene = {
  title: 'etcd loses its leader',
  begin(cluster) {
    const { etcd } = cluster;
    const old = etcd.leader;
    etcd.stop(old.id);
    edit(cluster, { replicas: 4 });
    const { id, term } = etcd.leader;
    return [
      `etcd has three members, and member ${old.id} is the leader for term ${old.term}. It crashes just as you ask for a fourth Pod.`,
      `Your request has to wait. (If it timed out, you'd get an error and retry.) The other two members stop hearing from the leader, so they elect member ${id} for term ${term}. Two out of three is a majority, so they can store your change, and nothing is lost.`,
    ];
  },
  missing: whatTheDeploymentLacks,
  end({ etcd }) {
    const stopped = etcd.restart();
    return [
      `etcd member ${stopped.join(' and ')} restarts and catches up on the changes it missed.`,
    ];
  },
  patience: 60,
};
