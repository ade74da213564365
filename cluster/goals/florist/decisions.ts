import type { Call } from '#scene';
import { t } from '../../../text/messages.ts';
import type { Decisions } from '../engine/decisions.ts';

type Part = Pick<Decisions, 'exercise' | 'listens'>;

const collector: Part = {
  exercise: 'controllers/garbage-collector',
  listens: ['GarbageCollector.sync'],
};
const operator: Part = { exercise: 'controllers/operator', listens: ['WebsiteOperator.sync'] };

/** Shows the last call that made a write such as `create deployments florist/roses`. */
function showWrite(
  part: Part,
  pattern: RegExp,
  explain: () => string,
): Decisions<Call<[key: string]>> {
  return {
    ...part,
    // A key is a uid, or whatever the operator chose.
    about: '',
    async summarize(calls) {
      const writes = calls.flatMap(({ args, wrote }) =>
        wrote.map(({ verb, resource, key }) => ({
          asked: `sync(${JSON.stringify(args[0])})`,
          answered: `${verb} ${resource} ${key}`,
        })),
      );
      const write = writes.findLast(({ answered }) => pattern.test(answered));
      return [write && { ...write, meaning: explain() }];
    },
  };
}

export const restoreDecisions: readonly Decisions[] = [
  showWrite(collector, /^delete websites\S* florist\/roses$/, () =>
    t(
      "The argument is the Website's uid. Your `ownerState` didn't find an owner with the uid in its reference, so your `#judge` deleted it.",
    ),
  ),
  showWrite(operator, /^create deployments /, () =>
    t("The test had deleted this Website's children. Your operator rebuilt them from its spec."),
  ),
];

export const campaignDecisions: readonly Decisions[] = [
  showWrite(collector, /^delete pods /, () =>
    t(
      'The deletion spread down the graph, as your `#change` queued the dependents of each deleted object. Your `#judge` then found no owner to keep this Pod.',
    ),
  ),
  showWrite(operator, /^\w+ configmaps kube-public\/websites$/, () =>
    t(
      "Your operator removed a deleted Website from the directory. An entry can't have an owner, so the garbage collector couldn't have done that.",
    ),
  ),
];
