import type { ResourceRegistry, Unstructured, Watch, WatchEvent } from 'course/kit';
import { joinClausesWithAnd, joinSentences, t } from '#simulation';
import { type ApiRequest, namespace } from './request.ts';

/** A client that watches all Deployments, or those of one tier. */
export class Watcher {
  /** The events that the current request caused: `MODIFIED web at version 7`. */
  received: readonly string[] = [];
  private readonly watch: Watch<Unstructured>;

  constructor(
    readonly number: number,
    readonly selector: string,
    registry: ResourceRegistry,
  ) {
    this.watch = registry.watch(namespace, { labelSelector: selector });
  }

  get name(): string {
    return t('Watcher {number} ({selector})', {
      number: this.number,
      selector: this.selector || t('all Deployments'),
    });
  }

  /** Drains the new events and returns a description of them. */
  receive(request: ApiRequest): string {
    const events = this.watch.drain();
    this.received = events.map(formatEvent);
    if (events.length === 0) return t('{watcher} receives nothing.', { watcher: this.name });
    return joinSentences([
      t('{watcher} receives {events}.', {
        watcher: this.name,
        events: joinClausesWithAnd(this.received),
      }),
      ...events.map((event) => explainSelectorChange(event, request)),
    ]);
  }
}

function formatEvent(event: WatchEvent): string {
  if (event.type === 'ERROR') return `ERROR: ${event.object.message}`;
  const { metadata } = event.object;
  const name = 'name' in metadata ? ` ${metadata.name}` : '';
  return t('{event} at version {version}', {
    event: event.type + name,
    version: String(metadata.resourceVersion),
  });
}

/** Explains an update that moves an object into or out of the watcher's selector. */
function explainSelectorChange({ type }: WatchEvent, { verb, name }: ApiRequest): string {
  if (verb !== 'update') return '';
  if (type === 'DELETED')
    return t('To this watcher, {name} is gone, because its label no longer matches.', { name });
  return type === 'ADDED'
    ? t("To this watcher, {name} is new, because its label didn't match before.", { name })
    : '';
}
