import type { ClusterView, RunningCluster } from '../../../cluster/index.ts';

type Request = Parameters<RunningCluster['request']>[0];

/** A cluster component that the user can stop and start, with the daemon requests that do so. */
export interface StoppableComponent {
  /** The name on the command line: `scheduler`, `kubelet node-1`, `etcd 2` or `job-controller`. */
  readonly name: string;
  readonly isRunning: boolean;
  readonly stop: Request;
  readonly start: Request;
}

/**
 * Excludes the apiserver and the add-ons. Stopping a component only pauses its loop, and they would
 * still serve requests.
 */
const stoppableNames =
  /^(scheduler|kube-proxy|node-\d+|garbage collector|horizontal pod autoscaler|.+ controller)$/;

/** Lists the stoppable components, sorted by name. */
export function listStoppableComponents({
  components,
  members,
}: Pick<ClusterView, 'components' | 'members'>): StoppableComponent[] {
  // Remove duplicates, because every node has a kube-proxy with the same name.
  const distinct = [...new Map(components.map((each) => [each.name, each])).values()];
  return [
    ...distinct
      .filter(({ name }) => stoppableNames.test(name))
      .map(
        ({ name: component, stopped }): StoppableComponent => ({
          name: component.startsWith('node-')
            ? `kubelet ${component}`
            : component.replaceAll(' ', '-'),
          isRunning: !stopped,
          stop: { deed: { do: 'stop-component', component } },
          start: { deed: { do: 'start-component', component } },
        }),
      ),
    ...members.map(
      ({ id: member, runs: isRunning }): StoppableComponent => ({
        name: `etcd ${member}`,
        isRunning,
        stop: { deed: { do: 'stop-member', member } },
        start: { deed: { do: 'start-member', member } },
      }),
    ),
  ].sort((a, b) => a.name.localeCompare(b.name, 'en'));
}
