// The trials that sweep. Many different mistakes fail each of them, so most of their hints are only
// for one broken rule.
import { msg, t } from '../../../text/messages.ts';
import { delayEvents, killController, writeDeletion, writeHolder } from './actions.ts';
import type { Judge } from './judge.ts';
import type { TrackedKey } from './rules.ts';
import { type Fault, sweep } from './sweep.ts';
import type { Trial } from './trial.ts';

const codeHints: Trial['hints'] = {
  'changed-code': msg(
    "A pass that runs again must keep the code. Store the code and whom it's for in one write, and only make a new one when you've read that it's for someone else.",
  ),
};
const cleanupHints: Trial['hints'] = {
  'missing-finalizer': msg(
    'Record the duty to clean up before you create whatever needs cleaning up.',
  ),
  'leftover-copy': msg(
    "The Key's `spec`, its `status` and a cache can all miss a copy. Before you remove your finalizer, ask the apiserver for the copies by their labels.",
  ),
};

/** A read stores nothing, so these moments cover a crash before and after every request. */
const crash: Fault = { moments: ['start', 'change'], inject: killController };
/** Deleting a Key a second time would change nothing. */
const stepsBeforeDeletion: Fault['steps'] = ['create', 'move'];

/** Crashes come first, so that a controller whose writes are in the wrong order isn't told to retry. */
export const survivalTrials: readonly Trial[] = [
  {
    id: 'sweep-crash',
    stage: 1,
    title: msg('a crash'),
    hint: msg(
      "The next process only knows what's stored. Don't rely on memory, and order your writes so that none erases the evidence of work that's still to do.",
    ),
    hints: {
      ...codeHints,
      stuck: msg('Act on what exists, not on events or on what your process remembers.'),
    },
    lesson: 'controllers/operators',
    run: sweepWith(crash),
  },
  {
    id: 'sweep-rejection',
    stage: 1,
    title: msg('a request is rejected'),
    hint: msg(
      "Don't go on after a request that failed, and don't take a failed read for an empty result. Start the pass again.",
    ),
    hints: {
      ...codeHints,
      stuck: msg('A failed request causes no event, so you have to retry it yourself.'),
    },
    lesson: 'controllers/client-libraries',
    run: sweepWith({ moments: ['request'], failsRequest: true }),
  },
  {
    id: 'sweep-lost-response',
    stage: 1,
    title: msg('a response is lost'),
    hint: msg('A write that timed out may have happened. Look before you repeat or undo it.'),
    lesson: 'controllers/operators',
    // To the controller, losing the response to a request that changed nothing is a rejection.
    run: sweepWith({
      moments: ['change', 'finish'],
      inject: (judge) => judge.inject(t('The course replaced that response with a 504.')),
      failsRequest: true,
    }),
  },
  {
    id: 'sweep-crash-delete',
    stage: 1,
    title: msg('a crash, and then the Key is deleted'),
    hints: cleanupHints,
    lesson: 'controllers/garbage-collection',
    run: sweepWith({ ...crash, steps: stepsBeforeDeletion, whileDown: writeDeletion }),
  },
  {
    id: 'sweep-crash-move',
    stage: 1,
    title: msg('a crash, and then the Key moves again'),
    hint: msg('What you meant to record may never have been written. Look at what exists.'),
    hints: { ...codeHints, ...cleanupHints },
    lesson: 'controllers/operators',
    run: sweepWith({ ...crash, whileDown: moveAside }),
  },
  {
    id: 'sweep-crash-move-delete',
    stage: 1,
    title: msg('a crash, and then the Key moves again and is deleted'),
    hints: cleanupHints,
    lesson: 'controllers/garbage-collection',
    run: sweepWith({
      ...crash,
      steps: ['move'],
      async whileDown(judge, key) {
        await moveAside(judge, key);
        await writeDeletion(judge, key);
      },
    }),
  },
];

export const raceTrials: readonly Trial[] = [
  {
    id: 'sweep-move',
    stage: 2,
    title: msg('the Key moves during a pass'),
    hints: {
      ...cleanupHints,
      'early-status': msg(
        'The Key can change between two of your requests. Report the generation that this pass acted on.',
      ),
      'changed-spec': msg(
        'Others write between your read and your write. Send the `resourceVersion` that you read.',
      ),
    },
    lesson: 'controllers/operators',
    run: sweepWith({ moments: ['request'], inject: moveAside }),
  },
  {
    id: 'sweep-delete',
    stage: 2,
    title: msg('the Key is deleted during a pass'),
    hints: {
      ...cleanupHints,
      'missing-finalizer': msg('Only create a copy while your finalizer is stored on the Key.'),
    },
    lesson: 'controllers/garbage-collection',
    run: sweepWith({ moments: ['request'], steps: stepsBeforeDeletion, inject: writeDeletion }),
  },
];

/** A cache that has only some of a pass's writes looks complete, unlike one that has none. */
export const staleCacheTrial: Trial = {
  id: 'sweep-stale-cache',
  stage: 2,
  title: msg('a watch falls behind, and then the Key moves'),
  hint: msg(
    "A cache can have one of your writes and lack the next. Ask the apiserver before a step that you can't undo.",
  ),
  lesson: 'controllers/client-libraries',
  run: sweepWith({
    moments: ['request'],
    steps: stepsBeforeDeletion,
    matches: ({ resource, isRead }) => resource === 'secrets' && !isRead,
    inject: (judge) => delayEvents(judge, 'secrets'),
    afterStep: moveAside,
  }),
};

function sweepWith(fault: Fault): Trial['run'] {
  return (judge, first) => sweep(judge, fault, first);
}

/** Moves the Key to a holder that no step uses. */
async function moveAside(judge: Judge, key: TrackedKey): Promise<void> {
  if (key.now.key) await writeHolder(judge, key, 'cy');
}
