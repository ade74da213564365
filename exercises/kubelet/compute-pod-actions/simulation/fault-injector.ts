import type { Pod, Stored } from 'course/kit';
import { type Choice, t } from '#simulation';
import type { FakeRuntime, SmallCluster } from '#small-cluster';
import type { FakeProcesses } from './web-pod.ts';

/**
 * The faults and changes that the user, or a random event, can apply to the app container, the
 * sandbox and the Pod.
 */
export class FaultInjector {
  /** The restartPolicy of the next Pod. */
  policy: 'Always' | 'Never' = 'Always';

  constructor(
    private readonly cluster: SmallCluster,
    private readonly runtime: FakeRuntime,
    private readonly processes: FakeProcesses,
  ) {}

  choices(): Choice[] {
    const { processes, pod } = this;
    const { containers, sandboxes } = this.runtime.podStatus(pod?.metadata.uid ?? '');
    const isAppRunning = containers.some(
      ({ name, state }) => name === 'app' && state === 'Running',
    );
    const isDeleted = !pod || pod.metadata.deletionTimestamp !== undefined;
    const isFinished = ['Succeeded', 'Failed'].includes(pod?.status?.phase ?? '');
    const disableIf = (isImpossible: boolean, why: string) => (isImpossible ? { why } : {});
    const requiresRunningPod = disableIf(isDeleted || isFinished, t('there is no running Pod'));
    const appChoices = [
      {
        id: 'crash',
        label: t('make app exit with 1'),
        ...disableIf(!isAppRunning, t("app isn't running")),
      },
      processes.isMisconfigured
        ? { id: 'repair', label: t("fix app's configuration") }
        : { id: 'break', label: t("break app's configuration") },
      {
        id: 'hang',
        label: t('make app hang'),
        ...disableIf(processes.isHung, t('it is already hung')),
        ...disableIf(!isAppRunning, t("app isn't running")),
      },
      processes.isDatabaseUp
        ? { id: 'take-database', label: t("stop app's database") }
        : { id: 'give-database', label: t("start app's database") },
      { id: 'change-image', label: t("change app's image"), ...requiresRunningPod },
    ];
    return [
      ...appChoices.map((choice) => ({ ...choice, ...(pod && { target: 'app' }) })),
      {
        id: 'kill-sandbox',
        label: t('kill the sandbox'),
        ...requiresRunningPod,
        ...disableIf(sandboxes[0]?.state !== 'Ready', t('sandbox::there is none')),
      },
      {
        id: 'delete',
        label: t('delete the Pod'),
        ...(isDeleted ? { why: t('it has already been deleted') } : { target: t('Pod web on n1') }),
      },
      this.policy === 'Always'
        ? { id: 'policy-never', label: t('use Never for the next Pod') }
        : { id: 'policy-always', label: t('use Always for the next Pod') },
    ];
  }

  /** Applies a choice and returns a description of its effect. */
  choose(id: string): string {
    const { processes, runtime } = this;
    const uid = this.pod?.metadata.uid ?? '';
    switch (id) {
      case 'crash':
        runtime.exit(uid, 'app', 1, 1000);
        return t('app exits on its own with code 1.');
      case 'break':
        processes.isMisconfigured = true;
        runtime.exit(uid, 'app', 1, 1000);
        return t("app's configuration is broken. It now exits 2 s after every start.");
      case 'repair':
        processes.isMisconfigured = false;
        return t("app's configuration is fixed. It will be read at the next start.");
      case 'hang':
        processes.isHung = true;
        return t("app is deadlocked. Its process is running, but it doesn't respond.");
      case 'take-database':
        processes.isDatabaseUp = false;
        return t("app's database is down. app is still running, but it can't serve requests.");
      case 'give-database':
        processes.isDatabaseUp = true;
        return t("app's database is back up.");
      case 'change-image':
        return this.changeImage();
      case 'kill-sandbox':
        runtime.stopSandboxes(uid);
        return t('The sandbox is dead, so the Pod has lost its network.');
      case 'delete':
        this.cluster.server.delete('pods', 'default', 'web');
        return t('The Pod gets a deletionTimestamp. It remains until its kubelet has stopped it.');
      default:
        this.policy = id === 'policy-never' ? 'Never' : 'Always';
        return t(
          "A Pod's restartPolicy never changes. Delete this Pod to get a new one with {policy}.",
          { policy: this.policy },
        );
    }
  }

  private get pod(): Stored<Pod> | undefined {
    return this.cluster.server.list('pods').items[0];
  }

  private changeImage(): string {
    const pod = this.pod!;
    const [app, ...others] = pod.spec!.containers;
    const image = `app:${Number(app!.image!.split(':')[1]) + 1}`;
    const spec = { ...pod.spec, containers: [{ ...app!, image }, ...others] };
    this.cluster.server.update('pods', { ...pod, spec });
    return t("In the Pod's spec, app's image is now {image}.", { image });
  }
}
