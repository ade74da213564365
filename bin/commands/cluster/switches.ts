import type { ClusterView, RunningCluster } from '../../../cluster/index.ts';

type Request = Parameters<RunningCluster['request']>[0];

/** A part of a cluster that people can stop and start. */
export interface Switch {
  /** As people type it: `scheduler`, `kubelet node-1`, `etcd 2`, `job-controller`. */
  readonly name: string;
  readonly runs: boolean;
  readonly stop: Request;
  readonly start: Request;
}

/** Not the apiserver and the add-ons: they also answer when they have no turn. */
const stoppable =
  /^(scheduler|kube-proxy|node-\d+|garbage collector|horizontal pod autoscaler|.+ controller)$/;

/** All of them, by name. */
export function listSwitches({
  components,
  members,
}: Pick<ClusterView, 'components' | 'members'>): Switch[] {
  // Each node has a kube-proxy of the same name.
  const distinct = [...new Map(components.map((each) => [each.name, each])).values()];
  return [
    ...distinct
      .filter(({ name }) => stoppable.test(name))
      .map(
        ({ name: component, stopped }): Switch => ({
          name: component.startsWith('node-')
            ? `kubelet ${component}`
            : component.replaceAll(' ', '-'),
          runs: !stopped,
          stop: { deed: { do: 'stop-component', component } },
          start: { deed: { do: 'start-component', component } },
        }),
      ),
    ...members.map(
      ({ id: member, runs }): Switch => ({
        name: `etcd ${member}`,
        runs,
        stop: { deed: { do: 'stop-member', member } },
        start: { deed: { do: 'start-member', member } },
      }),
    ),
  ].sort((a, b) => a.name.localeCompare(b.name, 'en'));
}
