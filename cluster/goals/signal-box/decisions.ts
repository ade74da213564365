import type { FlowDecision, FlowRequest } from 'course/kit';
import type { Call, CallSummary } from '#scene';
import { t } from '../../../text/messages.ts';
import type { Decisions } from '../engine/decisions.ts';
import { findFlows } from './flows.ts';

type Arrival = Call<[FlowRequest, now: number], FlowDecision[]>;
type FlowCall = Arrival | Call<[id: number, now: number], FlowDecision[]>;

/** Shows how a Lease renewal overtook a list. An exempt renewal never reaches the learner's code. */
export const decisions: Decisions<FlowCall> = {
  exercise: 'apiserver/flow-control',
  listens: ['FlowControl.arrive', 'FlowControl.finish'],
  // A call to `finish` only has numbers.
  about: '',
  async summarize(calls, cluster) {
    const agent = await cluster.get('daemonsets', 'surveyor');
    const flows = await findFlows(cluster, agent?.spec?.template.spec);
    const findStart = ({ args: [{ id }] }: Arrival): FlowCall | undefined =>
      calls.findLast(({ result }) => result.some((each) => each.id === id && each.do === 'start'));
    const arrivals = calls.filter((call): call is Arrival => call.name === 'FlowControl.arrive');
    const renewal = arrivals.findLast(
      (call) => call.args[0].flow === flows.renewals && findStart(call),
    );
    const earlier = arrivals.slice(0, renewal && arrivals.indexOf(renewal));
    const list = earlier.findLast(({ args }) => args[0].flow === flows.lists);
    const flood =
      list &&
      describeCall(
        list,
        t(
          'A list from `surveyor` arrived. A request waits until your code returns a decision for it.',
        ),
      );
    if (!renewal) return [flood];
    const start = findStart(renewal)!;
    return [
      flood,
      describeCall(
        renewal,
        t('A Lease renewal from `signals` arrived later, in a different flow.'),
      ),
      start === renewal
        ? undefined
        : describeCall(
            start,
            t("Your code gave the renewal a free seat, because it was that flow's turn."),
          ),
    ];
  },
};

function describeCall({ args: [request], result }: FlowCall, meaning: string): CallSummary {
  const asked =
    typeof request === 'number' ? `finish(${request})` : `arrive(${request.id}, ${request.flow})`;
  return {
    asked,
    answered: `[${result.map((each) => `${each.do} ${each.id}`).join(', ')}]`,
    meaning,
  };
}
