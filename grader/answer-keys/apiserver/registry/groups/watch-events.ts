import type { Unstructured, WatchEvent } from 'course/kit';

/** Events in the words of the brief: `ADDED web, resourceVersion 2`. */
export const brief = (events: readonly WatchEvent<Unstructured>[]) =>
  events.map(({ type, object }) => {
    if (type === 'ERROR') return `ERROR ${object.code} ${object.reason}`;
    const { name, resourceVersion } = object.metadata as {
      name?: string;
      resourceVersion?: string;
    };
    return `${name ? `${type} ${name}` : type}, resourceVersion ${resourceVersion}`;
  });
