import {
  type ArgumentCheck,
  anyObject,
  listOf,
  numeric,
  oneOf,
  optional,
  shape,
  signature,
  someOf,
  text,
} from './shape.ts';

type Checks<Call extends string> = Readonly<Record<Call, ArgumentCheck>>;

const key = shape(
  "a string such as 'default/web', as returned by keyOf(object)",
  (value) => typeof value === 'string',
);

/** Argument checks for a WorkQueue. Each throws TypeError if an argument is malformed. */
export const queueArguments: Checks<'add' | 'addAfter' | 'addRateLimited' | 'done'> = {
  add: signature('queue.add', { key }),
  addAfter: signature('queue.addAfter', { key, ms: numeric }),
  addRateLimited: signature('queue.addRateLimited', { key }),
  done: signature('queue.done', { key: optional(key) }),
};

/** Argument checks for an Informer. */
export const informerArguments: Checks<'get' | 'list' | 'addEventHandler'> = {
  get: signature('informer.get', { namespace: optional(text), name: optional(text) }),
  list: signature('informer.list', { 'namespace?': text }),
  addEventHandler: signature('informer.addEventHandler', {
    handler: someOf('{ onAdd: (object) => { ... } }', 'onAdd', 'onUpdate', 'onDelete'),
  }),
};

/** Argument checks for Expectations. */
export const expectationsArguments: Checks<
  'expectCreations' | 'expectDeletions' | 'creationObserved' | 'deletionObserved' | 'satisfied'
> = {
  expectCreations: signature('expectCreations', { key, count: numeric }),
  expectDeletions: signature('expectDeletions', { key, children: listOf(text) }),
  creationObserved: signature('creationObserved', { key: optional(key) }),
  deletionObserved: signature('deletionObserved', { key: optional(key), child: text }),
  satisfied: signature('satisfied', { key }),
};

/** Argument checks for an EventRecorder. */
export const recorderArguments: Checks<'event'> = {
  event: signature('events.event', {
    object: anyObject,
    type: oneOf('Normal', 'Warning'),
    reason: text,
    'message?': () => undefined,
  }),
};
