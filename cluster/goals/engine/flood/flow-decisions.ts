import type { FlowDecision, FlowRequest, PodSpec } from 'course/kit';
import type { Call, CallSummary } from '#scene';
import { t } from '../../../../text/messages.ts';
import type { Decisions } from '../decisions.ts';
import type { GoalCluster } from '../goal-cluster.ts';
import { type Flows, findFlows } from './flows.ts';

type Arrival = Call<[FlowRequest, now: number], FlowDecision[]>;
type FlowCall = Arrival | Call<[id: number, now: number], FlowDecision[]>;

/**
 * Shows how a Lease renewal from the Deployment `holder` overtook one of the agent's lists. An
 * exempt renewal never reaches the learner's code.
 */
export function createFlowDecisions(
  holder: string,
  readAgent: (cluster: GoalCluster) => Promise<PodSpec | undefined>,
): Decisions<FlowCall> {
  return {
    exercise: 'apiserver/flow-control',
    listens: ['FlowControl.arrive', 'FlowControl.finish'],
    // A call to `finish` only has numbers.
    about: '',
    summarize: async (calls, cluster) =>
      describeOvertaking(calls, holder, await findFlows(cluster, holder, await readAgent(cluster))),
  };
}

function describeOvertaking(
  calls: readonly FlowCall[],
  holder: string,
  { renewals, lists }: Flows,
): (CallSummary | undefined)[] {
  const findStart = ({ args: [{ id }] }: Arrival): FlowCall | undefined =>
    calls.findLast(({ result }) => result.some((each) => each.id === id && each.do === 'start'));
  const arrivals = calls.filter((call): call is Arrival => call.name === 'FlowControl.arrive');
  const renewal = arrivals.findLast(
    (call) => call.args[0].flow === renewals.flow && findStart(call),
  );
  const earlier = arrivals.slice(0, renewal && arrivals.indexOf(renewal));
  const list = earlier.findLast(
    ({ args: [{ id, flow }], result }) =>
      flow === lists.flow && !result.some((each) => each.id === id && each.do === 'refuse'),
  );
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
      t('A Lease renewal from `{holder}` arrived later, in a different flow.', { holder }),
    ),
    start === renewal
      ? undefined
      : describeCall(
          start,
          t("Your code gave the renewal a free seat, because it was that flow's turn."),
        ),
  ];
}

function describeCall({ args: [request], result }: FlowCall, meaning: string): CallSummary {
  const asked =
    typeof request === 'number' ? `finish(${request})` : `arrive(${request.id}, ${request.flow})`;
  return {
    asked,
    answered: `[${result.map((each) => `${each.do} ${each.id}`).join(', ')}]`,
    meaning,
  };
}
