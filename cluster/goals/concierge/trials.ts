// The order matters: a trial's hint is only a fair explanation if the earlier ones pass.
import { msg, t } from '../../../text/messages.ts';
import {
  annotateKey,
  changeSecret,
  createKey,
  delayEvents,
  deleteKey,
  finishKeys,
  moveKey,
  playLife,
  prepareKey,
  setFinalizer,
} from './actions.ts';
import { raceTrials, staleCacheTrial, survivalTrials } from './fault-trials.ts';
import type { Judge } from './judge.ts';
import { type TrackedKey, tamperedCode } from './rules.ts';
import type { Trial } from './trial.ts';

const idleMs = 2000;
/** How long a trial gives the controller to make a mistake that it doesn't have to make. */
const temptationMs = 1500;
const noticeMs = 10_000;

export const trials: readonly Trial[] = [
  {
    id: 'no-faults',
    stage: 0,
    title: msg('a Key moves to a new holder and back'),
    run: (judge) => playLife(judge, ['bob', 'ada']),
  },
  {
    id: 'two-keys',
    stage: 0,
    title: msg('two Keys have one holder'),
    hint: msg('Select Secrets by both labels, and keep nothing that two Keys would share.'),
    lesson: 'controllers/informers-and-queues',
    async run(judge) {
      const first = await prepareKey(judge);
      judge.hasInjected = true;
      const second = await prepareKey(judge);
      await moveKey(judge, first, 'bob');
      await judge.settle();
      await deleteKey(judge, second);
      await judge.settle();
    },
  },
  {
    id: 'idle',
    stage: 0,
    title: msg('nothing needs to change'),
    hint: msg('Only write what differs. Each of your writes causes an event, and another pass.'),
    lesson: 'controllers/operators',
    async run(judge) {
      const key = await prepareRestingKey(judge);
      await annotateKey(judge, key);
      judge.hasInjected = true;
      judge.faults.after = () => {
        judge.fail(t('Everything was already right, but your controller changed an object.'));
        return true;
      };
      await judge.waitUntil(() => false, idleMs);
    },
  },
  {
    id: 'deleted-copy',
    stage: 0,
    title: msg('someone deletes the copy'),
    hints: {
      stuck: msg('Watch the objects that you create, and look at them even if the Key is done.'),
    },
    hint: msg("A missing copy doesn't mean that the holder is new. Store whom the code is for."),
    lesson: 'controllers/informers-and-queues',
    run: async (judge) => deleteCopy(judge, await prepareRestingKey(judge)),
  },
  {
    id: 'edited-copy',
    stage: 0,
    title: msg("someone edits the copy's code"),
    hint: msg("It isn't enough that an object exists. Compare it with what it should be."),
    lesson: 'controllers/operators',
    async run(judge) {
      const key = await prepareRestingKey(judge);
      // Nobody can edit an immutable Secret, so all that can happen to it is a deletion.
      if (key.now.copies[0]?.immutable) return deleteCopy(judge, key);
      judge.hasInjected = true;
      const patch = { data: { code: tamperedCode } };
      await changeSecret(judge, key, 'copy', t("The course edits the copy's code."), patch);
      return judge.settle();
    },
  },
  ...survivalTrials,
  {
    id: 'conflict',
    stage: 2,
    title: msg('another program adds its finalizer'),
    hint: msg(
      'Others write between your read and your write. Send the `resourceVersion` that you read, and only remove your own finalizer.',
    ),
    lesson: 'controllers/client-libraries',
    async run(judge) {
      judge.faults.before = async ({ resource, target, isRead }) => {
        const key = judge.shop.keys.find(({ name }) => target.split('/')[1] === name);
        if (isRead || resource !== 'keys' || !key) return true;
        judge.faults = {};
        judge.hasInjected = true;
        await setFinalizer(judge, key, 'insurer.example/audit');
        return true;
      };
      const key = await prepareKey(judge);
      await deleteKey(judge, key);
      await judge.settle();
      // It may still go on to remove every finalizer.
      await judge.rest();
      await judge.proxy.inTurn(() => setFinalizer(judge, key));
    },
  },
  ...raceTrials,
  {
    id: 'cut-watch',
    stage: 2,
    title: msg('the watches are cut'),
    hints: { stuck: msg('Connections break. When a watch ends, for any reason, start it again.') },
    lesson: 'controllers/client-libraries',
    async run(judge) {
      const key = await prepareRestingKey(judge);
      if (!judge.proxy.hasWatches) return 'skipped';
      judge.inject(t('The course cuts your watch connections.'));
      judge.proxy.cutWatches();
      await moveKey(judge, key, 'bob');
      return judge.settle();
    },
  },
  {
    id: 'expired-watch',
    stage: 2,
    title: msg('the watches expire'),
    hints: {
      stuck: msg('After `410 Gone`, the events that you missed are lost. List everything again.'),
    },
    lesson: 'controllers/informers-and-queues',
    async run(judge) {
      const { proxy } = judge;
      const key = await prepareRestingKey(judge);
      if (!proxy.hasWatches) return 'skipped';
      proxy.watchDelaysMs = { keys: Infinity, secrets: Infinity };
      await moveKey(judge, key, 'bob');
      judge.inject(t('The course ends your watches with 410 Gone, before they show that.'));
      proxy.expireWatches(Number(key.now.key!.metadata.resourceVersion));
      proxy.watchDelaysMs = {};
      return judge.settle();
    },
  },
  {
    id: 'slow-watch',
    stage: 2,
    title: msg('watch events arrive late'),
    hint: msg(
      "A cache can be behind your own writes. Ask the apiserver before a step that you can't undo.",
    ),
    lesson: 'controllers/client-libraries',
    async run(judge) {
      for (const resource of ['secrets', 'keys'] as const) {
        await finishKeys(judge);
        delayEvents(judge, resource);
        await playLife(judge);
      }
    },
  },
  staleCacheTrial,
  {
    id: 'reused-name',
    stage: 2,
    title: msg("a new Key has a deleted one's name"),
    hint: msg(
      "A name isn't an identity, so compare uids. An object with a `deletionTimestamp` can't be rescued: wait until it's gone, and then create yours.",
    ),
    lesson: 'controllers/garbage-collection',
    run: reuseName,
  },
];

async function prepareRestingKey(judge: Judge): Promise<TrackedKey> {
  const key = await prepareKey(judge);
  await judge.rest();
  return key;
}

async function deleteCopy(judge: Judge, key: TrackedKey): Promise<void> {
  judge.hasInjected = true;
  await changeSecret(judge, key, 'copy', t('The course deletes the copy.'));
  await judge.settle();
}

async function reuseName(judge: Judge): Promise<void> {
  const key = await prepareKey(judge);
  const hold = { metadata: { finalizers: ['course.example/slow-collector'] } };
  const release = () =>
    changeSecret(judge, key, 'original', t('The course lets the old original go.'), {
      metadata: { finalizers: null },
    });
  const holdText = t('The course holds the original, as a slow garbage collector would.');
  await changeSecret(judge, key, 'original', holdText, hold);
  await deleteKey(judge, key);
  await judge.settle(() => key.now.original?.metadata.deletionTimestamp !== undefined);
  await judge.waitUntil(() => !key.now.key, temptationMs);
  // A controller may delete its original itself, and keep the Key until that's gone.
  if (key.now.key) await release();
  await judge.settle();
  await changeSecret(judge, key, 'original', t('The course starts to collect the original.'));
  judge.hasInjected = true;
  await createKey(judge, key);
  // A slow controller must meet the old original too. Its finalizer shows that it has begun.
  await judge.waitUntil(() => Boolean(key.now.key?.metadata.finalizers?.length), noticeMs);
  // One that polls only looks at the Secrets in its next round.
  const enoughRequests = judge.counts.requests + 20;
  const maxMs = judge.proxy.hasWatches ? temptationMs : noticeMs;
  await judge.waitUntil(() => judge.counts.requests >= enoughRequests, maxMs);
  if (key.now.original?.metadata.deletionTimestamp) await release();
  await judge.settle();
}
