import type { DeviceClaim, DeviceRequestAllocationResult } from 'course/kit';
import type { Call, CallSummary } from '#scene';
import { t } from '../../../text/messages.ts';
import type { Decisions } from '../engine/decisions.ts';

type AllocateCall = Call<[DeviceClaim[]], DeviceRequestAllocationResult[][] | undefined>;
type SyncCall = Call<[key: string]>;

/** Shows the latest GPUs that `editor` and a reel got. */
export const allocations: Decisions<AllocateCall> = {
  exercise: 'scheduler/device-allocation',
  listens: ['allocate'],
  summarize: async (calls) => [
    describeAllocation(
      calls,
      1,
      t('Your allocator chose this GPU for a claim that needs only one, as `editor` does.'),
    ),
    describeAllocation(
      calls,
      2,
      t('Your allocator searched the free GPUs for a pair that suited this claim.'),
    ),
  ],
};

/** Shows the last Pod that the Job created for reel 0, which may replace a preempted one. */
export const replacement: Decisions<SyncCall> = {
  exercise: 'controllers/job',
  listens: ['JobController.sync'],
  async summarize(calls) {
    const created = calls
      .map(listCreatedPods)
      .findLast((names) => names.some((name) => name.startsWith('film-0-')));
    return [
      created && {
        asked: "sync('film-lab/film')",
        answered: `create ${created.join(', ')}`,
        meaning: t(
          "Your `wantedPods` asked for more Pods than were active, which is also how a preempted Pod gets replaced. The course's code applies the failure policy and chooses each new Pod's reel.",
        ),
      },
    ];
  },
};

function describeAllocation(
  calls: readonly AllocateCall[],
  count: number,
  meaning: string,
): CallSummary | undefined {
  const call = calls.findLast(({ result }) => result?.flat().length === count);
  if (!call?.result) return undefined;
  const constraints = call.args[0].flatMap((claim) => claim.constraints ?? []);
  const terms = [`count: ${count}`, ...constraints.map(({ matchAttribute }) => matchAttribute)];
  const devices = call.result.flat().map(({ device }) => device);
  return { asked: `allocate([{ ${terms.join(', ')} }], …)`, answered: devices.join(', '), meaning };
}

function listCreatedPods({ wrote }: SyncCall): string[] {
  return wrote
    .filter(({ verb, resource }) => verb === 'create' && resource === 'pods')
    .map(({ key }) => key.replace('film-lab/', ''));
}
