import type { Unstructured, WatchEvent } from 'course/kit';

/** Events in short: `ADDED web 2`, with the resourceVersion. */
export const brief = (events: readonly WatchEvent<Unstructured>[]) =>
  events.map(({ type, object }) =>
    type === 'ERROR'
      ? `ERROR ${object.code} ${object.reason}`
      : [type, (object.metadata as { name?: string }).name, object.metadata.resourceVersion]
          .filter(Boolean)
          .join(' '),
  );
