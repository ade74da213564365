import type { FlowDecision, FlowRequest, PodSpec } from 'course/kit';
import type { Call, CallSummary } from '#scene';
import { joinSentences, t } from '../../../../text/messages.ts';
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
  const isShared = renewals.flow === lists.flow;
  // A call only names the request's flow, so a shared flow hides which requests are renewals.
  const getName = (id: number): string => {
    const flow = arrivals.find(({ args }) => args[0].id === id)?.args[0].flow;
    if (isShared || (flow !== renewals.flow && flow !== lists.flow)) return t('a request');
    return flow === lists.flow ? t('a list') : t('a Lease renewal');
  };
  const describeCall = ({ args: [request], result }: FlowCall, meaning: string): CallSummary => ({
    asked:
      typeof request === 'number'
        ? `finish(${getName(request)})`
        : `arrive(${getName(request.id)}, flow: ${request.flow})`,
    answered: `[${result.map((each) => `${each.do}: ${getName(each.id)}`).join(', ')}]`,
    meaning,
  });
  if (isShared) {
    const latest = arrivals.findLast(({ args }) => args[0].flow === lists.flow);
    const meaning = t(
      "The lists and the Lease renewals both belong to this flow, so your code can't tell them apart.",
    );
    return [latest && describeCall(latest, meaning)];
  }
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
      joinSentences([
        t('A Lease renewal from `{holder}` arrived later, in a different flow.', { holder }),
        renewals.level === 'leader-election'
          ? t(
              'On a real cluster, choose another level, because `leader-election` is meant for the built-in controllers.',
            )
          : '',
      ]),
    ),
    start === renewal
      ? undefined
      : describeCall(
          start,
          t("Your code gave the renewal a free seat, because it was that flow's turn."),
        ),
  ];
}
