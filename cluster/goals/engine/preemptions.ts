import type { Pod, Stored } from 'course/kit';
import type { Call, CallSummary } from '#scene';
import { t } from '../../../text/messages.ts';
import type { Decisions } from './decisions.ts';

type PreemptCall = Call<[Stored<Pod>], { nodeName: string; victims: Stored<Pod>[] } | undefined>;

/** Shows each workload's first preemption, if it has one. */
export function showPreemptions(...workloads: readonly string[]): Decisions<PreemptCall> {
  return {
    exercise: 'scheduler/preemption',
    listens: ['preempt'],
    summarize: async (calls) =>
      workloads.map((workload) =>
        describePreemption(
          calls.find(({ args: [pod], result }) => result && pod.metadata.name.startsWith(workload)),
        ),
      ),
  };
}

function describePreemption(call: PreemptCall | undefined): CallSummary | undefined {
  if (!call?.result) return undefined;
  const [pod] = call.args;
  const { nodeName, victims } = call.result;
  return {
    asked: `preempt(${pod.metadata.name}, …)`,
    answered: `${nodeName}, victims: ${victims.map(({ metadata }) => metadata.name).join(', ')}`,
    meaning: t(
      "The Pod didn't fit. It had priority {higher}, against the first victim's {lower}. Your `selectVictims` chose the victims, and your `pickNode` chose the node.",
      {
        higher: pod.spec?.priority ?? 0,
        lower: victims[0]?.spec?.priority ?? 0,
      },
    ),
  };
}
