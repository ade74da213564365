import { ApiError, keyOf, type Pod, seededRandom } from 'course/kit';
import { isScaledDown } from '../components/scheduler/effective-requests.ts';
import { createSchedulerPlugins } from '../components/scheduler/scheduler-plugins.ts';
import { ScoreSheet } from '../components/scheduler/score-sheet.ts';
import type { ClusterParts } from '../parts.ts';
import type {
  BindCall,
  CallReply,
  Change,
  Decision,
  JoinedSchedulerOptions,
  Turn,
} from './turn.ts';

type Scheduler = InstanceType<ClusterParts['scheduler/scheduling-cycle']['Scheduler']>;

/** Sends a JSON call to the host and blocks until it replies. */
type CallHost = (call: string) => string;

/**
 * Creates the sandboxed side of a scheduler that joins a real cluster. The host calls the returned
 * methods by name, as it does with the `Stage` of a live cluster.
 */
export function makeStage(parts: ClusterParts) {
  const chunks: string[] = [];
  const parseInput = (last: string) => JSON.parse([...chunks.splice(0), last].join(''));
  const reply = (value: Decision | null) => [JSON.stringify(value), 0];
  const sheet = new ScoreSheet();
  const pods = new Map<string, Pod>();
  let callHost: CallHost;
  let scheduler: Scheduler;
  return {
    take: (chunk: string) => void chunks.push(chunk),
    connect(host: CallHost) {
      callHost = host;
    },
    begin(text: string) {
      const { schedulerName, seed } = parseInput(text) as JoinedSchedulerOptions;
      scheduler = new parts['scheduler/scheduling-cycle'].Scheduler({
        schedulerName,
        random: seededRandom(seed),
        plugins: createSchedulerPlugins(parts).map((plugin) => sheet.wrap(plugin)),
        bind: (pod, nodeName) => bind(callHost, pod, nodeName),
      });
      return reply(null);
    },
    exchange(text: string) {
      const { now, changes } = parseInput(text) as Turn;
      for (const change of changes) applyChange(scheduler, pods, change, now);
      return reply(scheduleNextPod(scheduler, sheet, now));
    },
  };
}

function applyChange(
  scheduler: Scheduler,
  pods: Map<string, Pod>,
  { resource, object, isDeleted }: Change,
  now: number,
): void {
  if (resource === 'nodes') scheduler[isDeleted ? 'nodeDeleted' : 'nodeChanged'](object);
  else if (isDeleted) {
    pods.delete(keyOf(object));
    scheduler.podDeleted(object);
  } else {
    const old = pods.get(keyOf(object));
    pods.set(keyOf(object), object);
    if (old && isScaledDown(old, object)) scheduler.podDeleted(old);
    scheduler.podChanged(object, now);
  }
}

function scheduleNextPod(scheduler: Scheduler, sheet: ScoreSheet, now: number): Decision | null {
  sheet.clear();
  const result = scheduler.scheduleOne(now);
  const outcome = result && 'nodeName' in result ? scheduler.bindOne(now) : result;
  if (!outcome) return null;
  return 'message' in outcome ? outcome : { ...outcome, message: sheet.explain(outcome.nodeName) };
}

function bind(callHost: CallHost, { metadata = {} }: Pod, nodeName: string): void {
  const { namespace = '', name = '' } = metadata;
  const call: BindCall = { verb: 'bind', resource: 'pods', namespace, name, body: nodeName };
  const { error } = JSON.parse(callHost(JSON.stringify(call))) as CallReply;
  if (error) throw new ApiError(error);
}
