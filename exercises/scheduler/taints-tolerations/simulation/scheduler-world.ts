import { type Random, seededRandom } from 'course/kit';
import {
  type Choice,
  type Frame,
  joinClauses,
  joinItems,
  joinWithAnd,
  msg,
  plural,
  type SimulationRun,
  t,
} from '#simulation';
import { getChoices } from './choices.ts';
import { type ClusterView, drawScheduler } from './draw-scheduler.ts';
import { createMachines, type Machine } from './machine.ts';
import {
  type AffinityPart,
  formatPlugin,
  type PluginName,
  Plugins,
  type ResourcesPart,
  type ScorerName,
  scorerNames,
  type TaintsPart,
  type Verdict,
} from './plugins.ts';
import { randomWorkload, type Workload } from './workload.ts';

const targetQueueLength = 3;
/** No new Pods are created while this many are unschedulable. */
const maxUnschedulable = 4;

/**
 * A simulated scheduler that handles one Pod (Workload) per step. Plugins filter and score each
 * node (Machine), producing one Verdict per node, and the highest total wins. A Pod that fits
 * nowhere is set aside until something changes for a plugin that rejected it. The `room` plugin
 * checks free CPU and memory.
 */
export class SchedulerWorld implements SimulationRun, ClusterView {
  readonly machines: readonly Machine[];
  readonly queue: Workload[] = [];
  readonly unschedulable: Workload[] = [];
  readonly weights: Record<ScorerName, number> = { taints: 3, affinity: 2, room: 1 };
  lastAttempt?: ClusterView['lastAttempt'];
  verdicts: readonly Verdict[] = [];
  chosen?: string;
  private readonly plugins: Plugins;
  private readonly random: Random;
  private readonly requests = new Map<Workload, { cpu: number; memory: number }>();
  private created = 0;
  private narration: string[];

  constructor(resources: ResourcesPart, affinity: AffinityPart, taints: TaintsPart, seed: number) {
    this.plugins = new Plugins(resources, affinity, taints);
    this.random = seededRandom(seed);
    this.machines = createMachines(this.random);
    this.narration = [
      ...this.machines.map(describeNode),
      t(
        'For each Pod, the scheduler filters the nodes by cordon, taints, affinity and room, then scores them with these weights: taints 3, affinity 2, room 1.',
      ),
    ];
    this.fillQueue();
  }

  step(): void {
    this.narration = [];
    if (this.random.intn(3) === 0) this.finishRandomPod();
    this.fillQueue();
    const workload = this.queue.shift();
    if (workload) this.schedule(workload);
    else
      this.narration.push(
        t('The queue is empty, with {count} set aside until something changes.', {
          count: this.unschedulable.length,
        }),
      );
    this.fillQueue();
  }

  choices(): Choice[] {
    return getChoices(this);
  }

  choose(id: string): void {
    this.narration = [];
    const [verb, target] = id.split('-') as [string, string];
    const machine = this.machines.find(({ name }) => name === target);
    if (machine) this.changeNode(verb, machine);
    else if (verb === 'double' || verb === 'halve') this.resize(verb === 'double' ? 2 : 0.5);
    else this.adjustWeight(verb === 'more' ? 1 : -1, target as ScorerName);
  }

  frame(): Frame {
    return { sentences: this.narration, ...drawScheduler(this) };
  }

  used(machine: Machine) {
    const total = { cpu: 0, memory: 0 };
    for (const workload of machine.pods) {
      total.cpu += this.requests.get(workload)!.cpu;
      total.memory += this.requests.get(workload)!.memory;
    }
    return total;
  }

  private fillQueue(): void {
    while (this.queue.length < targetQueueLength && this.unschedulable.length < maxUnschedulable)
      this.queue.push(randomWorkload(++this.created, this.random));
  }

  private schedule(workload: Workload): void {
    const infos = this.machines.map(({ info }) => info);
    this.verdicts = this.plugins.evaluate(workload.pod, infos, this.weights);
    this.lastAttempt = { workload, size: workload.size };
    this.narration.push(workload.introduction);
    this.narration.push(...this.verdicts.map((verdict) => this.describeVerdict(verdict)));
    const best = Math.max(...this.verdicts.map(({ total }) => total ?? -1));
    const winners = this.verdicts.filter(({ total }) => total === best);
    if (best < 0) this.markUnschedulable(workload);
    else this.bind(workload, winners);
  }

  private bind(workload: Workload, winners: readonly Verdict[]): void {
    const { node, total } = winners[this.random.intn(winners.length)]!;
    this.chosen = node;
    this.requests.set(workload, this.plugins.request(workload.pod));
    this.machines.find(({ name }) => name === node)!.pods.push(workload);
    const values = { name: workload.name, node, total: total! };
    const tied = winners.map((winner) => winner.node).join(t('tie:: and '));
    this.narration.push(
      winners.length > 1
        ? t('Pod {name} goes to {node} with {total} points, picked at random from {tied}.', {
            ...values,
            tied,
          })
        : t('Pod {name} goes to {node} with {total} points.', values),
    );
  }

  private markUnschedulable(workload: Workload): void {
    delete this.chosen;
    workload.rejectedBy = new Set(this.verdicts.map(({ rejectedBy }) => rejectedBy!));
    this.unschedulable.push(workload);
    const plugins = [...workload.rejectedBy].map(formatPlugin).join(t('plugins:: or '));
    this.narration.push(
      t('No node is feasible, so Pod {name} is set aside until something changes for {plugins}.', {
        name: workload.name,
        plugins,
      }),
    );
  }

  private describeVerdict({ node, rejectedBy, reasons, points, total }: Verdict): string {
    if (rejectedBy)
      return t('Node {node} is rejected by {plugin}: {reasons}.', {
        node,
        plugin: formatPlugin(rejectedBy),
        reasons: reasons.join(', '),
      });
    const scores = scorerNames.map((name) =>
      t('{plugin} {points} times {weight}', {
        plugin: formatPlugin(name),
        points: points![name],
        weight: this.weights[name],
      }),
    );
    return t('Node {node} passes: {scores}, for a total of {total}.', {
      node,
      scores: joinClauses(scores),
      total: total!,
    });
  }

  private finishRandomPod(): void {
    const busy = this.machines.filter(({ pods }) => pods.length > 0);
    if (busy.length === 0) return;
    const machine = busy[this.random.intn(busy.length)]!;
    this.remove(
      machine,
      this.random.intn(machine.pods.length),
      msg('Pod {name} on {node} finishes, which frees up room.'),
    );
  }

  private remove(machine: Machine, index: number, message: string): void {
    const [workload] = machine.pods.splice(index, 1);
    this.requests.delete(workload!);
    this.narration.push(t(message, { name: workload!.name, node: machine.name }));
    this.requeueRejectedBy('room');
  }

  private changeNode(verb: string, machine: Machine): void {
    if (verb === 'delete')
      this.remove(
        machine,
        machine.pods.length - 1,
        msg('Pod {name} on {node} is deleted, which frees up room.'),
      );
    else if (verb === 'cordon') this.cordon(machine);
    else if (verb === 'label') this.label(machine);
    else this.taint(verb === 'gpu' ? 'gpu' : 'old', machine);
  }

  private cordon(machine: Machine): void {
    machine.cordoned = !machine.cordoned;
    const node = machine.name;
    this.narration.push(
      machine.cordoned
        ? t('You cordon {node}. Its Pods stay.', { node })
        : t('You uncordon {node}. Its Pods stay.', { node }),
    );
    this.requeueRejectedBy('cordon');
  }

  private label(machine: Machine): void {
    machine.ssd = !machine.ssd;
    this.narration.push(
      t('You label {node} with disk={disk}. Its Pods stay.', {
        node: machine.name,
        disk: machine.ssd ? 'ssd' : 'hdd',
      }),
    );
    this.requeueRejectedBy('affinity');
  }

  private taint(key: 'gpu' | 'old', machine: Machine): void {
    machine[key] = !machine[key];
    const taint = key === 'gpu' ? 'gpu=a100:NoSchedule' : 'old=yes:PreferNoSchedule';
    this.narration.push(
      machine[key]
        ? t('You taint {node} with {taint}. Its Pods stay.', { node: machine.name, taint })
        : t('You remove the {taint} taint from {node}.', { node: machine.name, taint }),
    );
    this.requeueRejectedBy('taints');
  }

  private resize(factor: number): void {
    const next = this.queue[0]!;
    next.scale(factor);
    this.narration.push(
      t('The next Pod, {name}, now requests {size}.', { name: next.name, size: next.size }),
    );
  }

  private adjustWeight(delta: number, name: ScorerName): void {
    this.weights[name] += delta;
    this.narration.push(
      plural(
        'Points for {plugin} now count {count} time.',
        'Points for {plugin} now count {count} times.',
        this.weights[name],
        { plugin: formatPlugin(name) },
      ),
    );
  }

  /** Requeues the Pods that this plugin rejected. */
  private requeueRejectedBy(plugin: PluginName): void {
    const requeued = this.unschedulable.filter(({ rejectedBy }) => rejectedBy.has(plugin));
    if (requeued.length === 0) return;
    this.unschedulable.splice(
      0,
      Infinity,
      ...this.unschedulable.filter((each) => !requeued.includes(each)),
    );
    this.queue.push(...requeued);
    const names = joinItems(requeued.map(({ name }) => name));
    this.narration.push(t('That might help, so these Pods are requeued: {names}.', { names }));
  }
}

function describeNode({ name, zone, cpu, memory, ssd, gpu, old }: Machine): string {
  const taints = joinWithAnd(
    [gpu && 'gpu=a100:NoSchedule', old && 'old=yes:PreferNoSchedule'].filter(
      (each) => each !== false,
    ),
  );
  const values = { name, zone, cpu, memory, disk: ssd ? 'ssd' : 'hdd', taints };
  return taints
    ? t(
        'Node {name} in zone {zone} has {cpu}m CPU, {memory}Gi memory, disk={disk}, taint {taints}.',
        values,
      )
    : t(
        'Node {name} in zone {zone} has {cpu}m CPU, {memory}Gi memory, disk={disk}, no taint.',
        values,
      );
}
