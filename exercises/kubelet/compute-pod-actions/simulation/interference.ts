import type { Pod, Stored } from 'course/kit';
import type { Choice } from '#simulation';
import type { FakeRuntime, SmallCluster } from '#small-cluster';
import type { Programs } from './web-pod.ts';

/** What the reader, or chance, may do to app, to the sandbox and to the Pod. */
export class Interference {
  /** Of the next Pod. */
  policy: 'Always' | 'Never' = 'Always';

  constructor(
    private readonly cluster: SmallCluster,
    private readonly runtime: FakeRuntime,
    private readonly programs: Programs,
  ) {}

  choices(): Choice[] {
    const { programs, pod } = this;
    const { containers, sandboxes } = this.runtime.podStatus(pod?.metadata.uid ?? '');
    const appRuns = containers.some(({ name, state }) => name === 'app' && state === 'Running');
    const isLeaving = !pod || pod.metadata.deletionTimestamp !== undefined;
    const isOver = ['Succeeded', 'Failed'].includes(pod?.status?.phase ?? '');
    const explainIf = (isImpossible: boolean, why: string) => (isImpossible ? { why } : {});
    const unlessDead = explainIf(isLeaving || isOver, 'there is no running Pod');
    return [
      { id: 'crash', label: 'make app exit with 1', ...explainIf(!appRuns, "app isn't running") },
      programs.broken
        ? { id: 'repair', label: "fix app's configuration" }
        : { id: 'break', label: "break app's configuration" },
      {
        id: 'hang',
        label: 'make app hang',
        ...explainIf(programs.hangs, 'it is already hung'),
        ...explainIf(!appRuns, "app isn't running"),
      },
      programs.database
        ? { id: 'take-database', label: "stop app's database" }
        : { id: 'give-database', label: "start app's database" },
      { id: 'change-image', label: "change app's image", ...unlessDead },
      {
        id: 'kill-sandbox',
        label: 'kill the sandbox',
        ...unlessDead,
        ...explainIf(sandboxes[0]?.state !== 'Ready', 'there is none'),
      },
      {
        id: 'delete',
        label: 'delete the Pod',
        ...explainIf(isLeaving, 'it has already been deleted'),
      },
      this.policy === 'Always'
        ? { id: 'policy-never', label: 'use Never for the next Pod' }
        : { id: 'policy-always', label: 'use Always for the next Pod' },
    ];
  }

  /** Does what was chosen, and says what that means. */
  choose(id: string): string {
    const { programs, runtime } = this;
    const uid = this.pod?.metadata.uid ?? '';
    switch (id) {
      case 'crash':
        runtime.exit(uid, 'app', 1, 1000);
        return 'app exits on its own with code 1.';
      case 'break':
        programs.broken = true;
        runtime.exit(uid, 'app', 1, 1000);
        return "app's configuration is broken. It now exits 2 s after every start.";
      case 'repair':
        programs.broken = false;
        return "app's configuration is fixed. It will be read at the next start.";
      case 'hang':
        programs.hangs = true;
        return "app is deadlocked. Its process is running, but it doesn't respond.";
      case 'take-database':
        programs.database = false;
        return "app's database is down. app is still running, but it can't serve requests.";
      case 'give-database':
        programs.database = true;
        return "app's database is back up.";
      case 'change-image':
        return this.changeImage();
      case 'kill-sandbox':
        runtime.stopSandboxes(uid);
        return 'The sandbox is dead, so the Pod has lost its network.';
      case 'delete':
        this.cluster.server.delete('pods', 'default', 'web');
        return 'The Pod gets a deletionTimestamp. It remains until its kubelet has stopped it.';
      default:
        this.policy = id === 'policy-never' ? 'Never' : 'Always';
        return `A Pod's restartPolicy never changes. Delete this Pod to get a new one with ${this.policy}.`;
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
    return `In the Pod's spec, app's image is now ${image}.`;
  }
}
