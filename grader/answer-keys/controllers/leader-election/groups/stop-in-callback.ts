// Some released solutions run a callback before they update their state. They have to keep passing,
// so these tests don't use a Replica, which fails on any broken rule, and give advice for that one.
import { it } from 'vitest';
import { type LeaderElectionConfig, LeaderElector } from '#exercise/controllers/leader-election';
import { SmallCluster } from '#small-cluster';
import { advise } from '#suite';
import { defaults } from '../election.ts';
import { Timeline } from '../timeline.ts';

type Callback = 'onStartedLeading' | 'onStoppedLeading';

const fix = 'Update your state before you run a callback';

/** Tests callbacks that call `stop` (rules 8 and 9). */
export function testStopInCallback(): void {
  it('stays stopped if onStartedLeading calls stop (rule 9)', () => {
    if (countStops('onStartedLeading') !== 1)
      advise(
        `If onStartedLeading calls stop(), your elector must call onStoppedLeading once, or the controller keeps working while the Lease expires. ${fix} (rule 9).`,
      );
  });

  it('stays stopped if onStoppedLeading calls stop (rule 9)', () => {
    const counts = [countStops('onStoppedLeading', 'stop'), countStops('onStoppedLeading', 'tick')];
    if (counts.some((count) => count > 1))
      advise(
        `If onStoppedLeading calls stop(), your elector calls onStoppedLeading again, which can recurse forever. ${fix} (rules 8 and 9).`,
      );
  });
}

/**
 * Elects a leader whose `stopper` calls `stop`, and calls `atDeadline` once its `renewDeadline` has
 * passed. Fails if the next tick sends a request. Returns how often `onStoppedLeading` ran.
 */
function countStops(stopper: Callback, atDeadline?: 'stop' | 'tick'): number {
  const { clock, server } = new SmallCluster();
  const timeline = new Timeline(clock);
  const counts = { onStartedLeading: 0, onStoppedLeading: 0, requests: 0 };
  const createCallback = (name: Callback) => (): void => {
    const shouldStop = ++counts[name] === 1 && name === stopper;
    timeline.add(`web-a calls ${name}${shouldStop ? ', which calls stop()' : ''}.`);
    if (shouldStop) elector.stop();
  };
  const createVerb =
    (verb: keyof LeaderElectionConfig['client']) =>
    (...args: unknown[]) => {
      counts.requests++;
      return Reflect.apply(server[verb], server, args);
    };
  const elector: LeaderElector = new LeaderElector({
    ...defaults,
    namespace: 'kube-system',
    name: 'website-operator',
    identity: 'web-a',
    clock: { now: () => clock.now() },
    client: { get: createVerb('get'), create: createVerb('create'), update: createVerb('update') },
    onStartedLeading: createCallback('onStartedLeading'),
    onStoppedLeading: createCallback('onStoppedLeading'),
  });
  const callAfter = (ms: number, method: 'stop' | 'tick'): void => {
    clock.advance(ms);
    timeline.add(`web-a.${method}()`);
    elector[method]();
  };

  callAfter(0, 'tick');
  if (atDeadline) callAfter(defaults.renewDeadline, atDeadline);
  const rule = atDeadline ? { tick: 7, stop: 9 }[atDeadline] : 6;
  if (counts[stopper] === 0) timeline.check(`Rule ${rule}: web-a didn't call ${stopper}.`);
  counts.requests = 0;
  callAfter(defaults.retryPeriod, 'tick');
  if (counts.requests > 0)
    timeline.check(
      `Rule 9: web-a sent a request in a tick after ${stopper} had called stop(). ${fix}, so that you don't overwrite what stop() did.`,
    );
  return counts.onStoppedLeading;
}
