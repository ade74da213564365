import type { Unstructured, WatchEvent } from 'course/kit';

/** Formats events the way the exercise's brief writes them: `ADDED web, resourceVersion 2`. */
export const formatEvents = (events: readonly WatchEvent<Unstructured>[]) =>
  events.map(({ type, object }) => {
    if (type === 'ERROR') return `ERROR ${object.code} ${object.reason}`;
    const { name, resourceVersion } = object.metadata as {
      name?: string;
      resourceVersion?: string;
    };
    return `${name ? `${type} ${name}` : type}, resourceVersion ${resourceVersion}`;
  });
