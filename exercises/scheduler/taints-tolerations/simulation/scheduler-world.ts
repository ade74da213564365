import { type Random, seededRandom } from 'course/kit';
import { type Choice, type Frame, pluralize, type SimulationRun } from '#simulation';
import { getChoices } from './choices.ts';
import { type ClusterView, drawScheduler } from './draw-scheduler.ts';
import { createMachines, type Machine } from './machine.ts';
import {
  type AffinityPart,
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
      'For each Pod, the scheduler filters the nodes by cordon, taints, affinity and room, then scores them with these weights: taints 3, affinity 2, room 1.',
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
        `The queue is empty, with ${this.unschedulable.length} set aside until something changes.`,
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
    this.narration.push(
      `Pod ${workload.name} requests ${workload.size} and ${workload.constraintText}.`,
    );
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
    const tie =
      winners.length > 1
        ? `, picked at random from ${winners.map((w) => w.node).join(' and ')}`
        : '';
    this.narration.push(`Pod ${workload.name} goes to ${node} with ${total} points${tie}.`);
  }

  private markUnschedulable(workload: Workload): void {
    delete this.chosen;
    workload.rejectedBy = new Set(this.verdicts.map(({ rejectedBy }) => rejectedBy!));
    this.unschedulable.push(workload);
    this.narration.push(
      `No node is feasible, so Pod ${workload.name} is set aside until something changes for ${[...workload.rejectedBy].join(' or ')}.`,
    );
  }

  private describeVerdict({ node, rejectedBy, reasons, points, total }: Verdict): string {
    if (rejectedBy) return `Node ${node} is rejected by ${rejectedBy}: ${reasons.join(', ')}.`;
    const sum = scorerNames.map((name) => `${name} ${points![name]} times ${this.weights[name]}`);
    return `Node ${node} passes: ${sum.join(', ')}, for a total of ${total}.`;
  }

  private finishRandomPod(): void {
    const busy = this.machines.filter(({ pods }) => pods.length > 0);
    if (busy.length === 0) return;
    const machine = busy[this.random.intn(busy.length)]!;
    this.remove(machine, this.random.intn(machine.pods.length), 'finishes');
  }

  private remove(machine: Machine, index: number, verb: string): void {
    const [workload] = machine.pods.splice(index, 1);
    this.requests.delete(workload!);
    this.narration.push(`Pod ${workload!.name} on ${machine.name} ${verb}, which frees up room.`);
    this.requeueRejectedBy('room');
  }

  private changeNode(verb: string, machine: Machine): void {
    if (verb === 'delete') this.remove(machine, machine.pods.length - 1, 'is deleted');
    else if (verb === 'cordon') this.cordon(machine);
    else if (verb === 'label') this.label(machine);
    else this.taint(verb === 'gpu' ? 'gpu' : 'old', machine);
  }

  private cordon(machine: Machine): void {
    machine.cordoned = !machine.cordoned;
    this.narration.push(
      `You ${machine.cordoned ? 'cordon' : 'uncordon'} ${machine.name}. Its Pods stay.`,
    );
    this.requeueRejectedBy('cordon');
  }

  private label(machine: Machine): void {
    machine.ssd = !machine.ssd;
    this.narration.push(
      `You label ${machine.name} with disk=${machine.ssd ? 'ssd' : 'hdd'}. Its Pods stay.`,
    );
    this.requeueRejectedBy('affinity');
  }

  private taint(key: 'gpu' | 'old', machine: Machine): void {
    machine[key] = !machine[key];
    const effect = key === 'gpu' ? 'gpu=a100:NoSchedule' : 'old=yes:PreferNoSchedule';
    this.narration.push(
      machine[key]
        ? `You taint ${machine.name} with ${effect}. Its Pods stay.`
        : `You remove the ${effect} taint from ${machine.name}.`,
    );
    this.requeueRejectedBy('taints');
  }

  private resize(factor: number): void {
    const next = this.queue[0]!;
    next.scale(factor);
    this.narration.push(`The next Pod, ${next.name}, now requests ${next.size}.`);
  }

  private adjustWeight(delta: number, name: ScorerName): void {
    this.weights[name] += delta;
    this.narration.push(`Points for ${name} now count ${pluralize(this.weights[name], 'time')}.`);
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
    const names = requeued.map(({ name }) => name).join(', ');
    this.narration.push(`That might help, so these Pods are requeued: ${names}.`);
  }
}

function describeNode({ name, zone, cpu, memory, ssd, gpu, old }: Machine): string {
  const taints = [gpu && 'gpu=a100:NoSchedule', old && 'old=yes:PreferNoSchedule'].filter(Boolean);
  return `Node ${name} in zone ${zone} has ${cpu}m CPU, ${memory}Gi memory, disk=${ssd ? 'ssd' : 'hdd'}, ${taints.length ? `taint ${taints.join(' and ')}` : 'no taint'}.`;
}
