import { hashContainer, type PodSpec, type RuntimeContainer } from 'course/kit';
import {
  type ActionsCall,
  type CallWords,
  type ClusterPicture,
  type Mismatch,
  mapPods,
} from '#scene';
import type { ItemPicture } from '#simulation';

/** The learner's function. */
export const you = 'computePodActions';
const part = 'your function';
const sandboxStep = 3;

/** A Pod of the scene. */
export interface Role {
  readonly name: string;
  readonly spec: PodSpec;
  /** The step of the exercise that decides about this Pod once it has a sandbox. */
  readonly step: number;
  /** What the brief demands, by what the kubelet finds. Nothing else is judged. */
  readonly wants: Readonly<Record<string, string>>;
  /** The finding that the scene waits for. */
  readonly turn: string;
  /** With this sentence, the call at the turn is shown. */
  readonly means?: string;
  /** So many runs the Pod has after the turn. */
  readonly runs: number;
}

/** What has become of a Pod, as the calls of the learner's function tell it. */
export class PodLife {
  readonly role: Role;
  /** The first wrong answer. */
  mistake: Mismatch | undefined;
  /** The runs by their ids, and between them the deeds that were wrong or missing. */
  readonly #items = new Map<string, ItemPicture>();
  readonly #met = new Set<string>();
  /** The containers whose last start the learner's code has decided. */
  readonly #mine = new Map<string, boolean>();

  constructor(role: Role) {
    this.role = role;
  }

  /** A row for the function, and one for the runs of each Pod. */
  static draw(plain: ClusterPicture, lives: readonly PodLife[]): ClusterPicture {
    const rows = lives.map((life) => ({
      name: `${life.role.name} (${life.role.spec.restartPolicy ?? 'Always'})`,
      items: [...life.#items.values()],
    }));
    const isMine = (name: string) =>
      lives.some((life) => life.role.name === name && [...life.#mine.values()].includes(true));
    return {
      ...mapPods(plain, (pod) => ({ ...pod, mine: isMine(pod.name) })),
      parts: [{ name: part, mine: true, note: 'controls the runs of these Pods:' }, ...rows],
    };
  }

  get isPlayed(): boolean {
    return this.hasMet(this.role.turn) && this.#items.size >= this.role.runs;
  }

  hasMet(finding: string): boolean {
    return this.#met.has(finding);
  }

  /** Gives words for the call at the turn, and for the first mistake. */
  hear(call: ActionsCall): CallWords | undefined {
    const { name, wants, turn, means, step } = this.role;
    for (const run of call.args[1].containers.toReversed()) {
      const mine = (this.#items.get(run.id) ?? { mine: this.#mine.get(run.name) }).mine;
      this.#items.set(run.id, { text: tellRun(run, call), mine });
    }
    const [finding, deeds] = [tellFinding(call), listDeeds(call)];
    const mine = !call.stoodIn?.length;
    for (const started of call.result.start) this.#mine.set(started, mine);
    const [wanted, answered] = [wants[finding], deeds.join(', ') || 'do nothing'];
    const isFirst = !this.hasMet(finding);
    this.#met.add(finding);
    if (!wanted || this.mistake) return undefined;
    const asked = `${you}(Pod ${name}: ${finding})`;
    const words = { asked, answered, travels: { from: part, to: name, label: answered, mine } };
    if (answered === wanted)
      return isFirst && finding === turn && means ? { ...words, meaning: means } : undefined;
    this.#mark(deeds, wanted === 'do nothing' ? [] : wanted.split(', '));
    this.mistake = {
      wanted: `"${wanted}" for Pod ${name} (${finding})`,
      came: `your function returned "${answered}". See step ${finding === 'new' ? sandboxStep : step}`,
    };
    return { ...words, meaning: '' };
  }

  /** A row has room for one deed beside the runs. */
  #mark(deeds: readonly string[], wanted: readonly string[]): void {
    const wrong = deeds.filter((text) => !wanted.includes(text));
    const text = wrong[0] ?? wanted.find((each) => !deeds.includes(each));
    if (text) this.#items.set(text, { text, state: wrong.length > 0 ? 'wrong' : 'missing' });
  }
}

/** `setup exited with 0, app runs`: the newest run of each container. */
function tellFinding(call: ActionsCall): string {
  const [{ spec }, { sandboxes, containers: runs }] = call.args;
  if (sandboxes.length + runs.length === 0) return 'new';
  if (sandboxes[0]?.state !== 'Ready' || sandboxes[0].ip === '') return 'no sandbox';
  return [...(spec!.initContainers ?? []), ...spec!.containers]
    .flatMap(({ name }) => runs.find((run) => run.name === name) ?? [])
    .map((run) => tellRun(run, call))
    .join(', ');
}

function tellRun({ name, state, exitCode, specHash }: RuntimeContainer, { args }: ActionsCall) {
  if (state === 'Exited') return `${name} exited with ${exitCode}`;
  if (state !== 'Running') return `${name} starts`;
  const container = args[0].spec!.containers.find((each) => each.name === name);
  return `${name} runs${container && hashContainer(container) !== specHash ? ' an old image' : ''}`;
}

function listDeeds({ args: [, { containers: runs }], result }: ActionsCall): string[] {
  return [
    ...(result.createSandbox ? ['create a sandbox'] : result.killPod ? ['end the Pod'] : []),
    ...result.kill.map(({ id }) => `stop ${runs.find((run) => run.id === id)?.name ?? id}`),
    ...result.start.map((name) => `start ${name}`),
  ];
}
