import {
  type Cell,
  type Drawing,
  plural,
  type Span,
  type Step,
  showPanels,
  span,
  t,
} from '#simulation';
import { type FakeApiserver, versionOf } from './fake-apiserver.ts';
import type { Attempt, Delivery, Pipeline } from './pipeline.ts';

export const podNames = ['a', 'b', 'c'] as const;
/** The number of events or handler calls that fit in a row. */
const maxPhrases = 3;
/** The columns that they can take up together, which three tombstones would exceed. */
const maxPhraseColumns = 59;

/** What the informer or the worker did in the last step. */
export interface Activity {
  readonly delivery?: Delivery;
  readonly isRelist?: boolean;
  readonly attempt?: Attempt;
}

/** The state shown in the picture. */
export interface PipelineView extends Activity {
  readonly server: FakeApiserver;
  readonly pipeline: Pipeline;
  readonly isConnected: boolean;
}

/** Draws how far each Pod's latest version has come, and below that, the stages that it passes. */
export function drawPipeline(view: PipelineView): Drawing {
  const header = ['', 'apiserver', t('scene::cache'), t('informer::last synced')];
  const rows = podNames.map((name) => buildPodRow(name, view));
  const steps = [watchStep, handlerStep, queueStep, workerStep, backoffStep].map((build) =>
    build(view),
  );
  return showPanels(
    [{ kind: 'table', widths: [2, 3, 3, 3], columns: [2, 12, 27, 42], header, rows }],
    [{ kind: 'steps', steps }],
  );
}

function buildPodRow(name: string, { server, pipeline }: PipelineView): Cell[] {
  const latest = versionOf(server.pods.get(name));
  const compare = (version: string | undefined): Cell => {
    if (version === latest) return version ?? '–';
    if (!version) return span(t('not seen yet'), 'warn');
    return [span(version, 'warn'), span(t('cache::stale'), 'warn')];
  };
  return [
    `Pod ${name}`,
    latest ?? '–',
    compare(pipeline.getCachedVersion(name)),
    compare(pipeline.synced.get(name)),
  ];
}

const active = span('▸', 'accent');
const failed = span('✗', 'bad');

function watchStep({ server, isConnected, delivery, isRelist }: PipelineView): Step {
  const name = 'watch';
  const count = server.events.length;
  if (!isConnected) {
    const missed = plural('{count} event missed', '{count} events missed', count);
    return { name, mark: failed, facts: [span(t('informer::disconnected'), 'bad'), span(missed)] };
  }
  const expiry = t('410 Gone: outage too long to resume');
  if (server.isExpired) return { name, mark: failed, facts: [span(expiry, 'bad')] };
  if (isRelist)
    return { name, mark: active, facts: [span(expiry), span(t('→ relisted all Pods'), 'accent')] };
  if (delivery) {
    const text = plural(
      '{count} event delivered',
      '{count} events delivered',
      delivery.calls.length,
    );
    return { name, mark: active, facts: [span(text)] };
  }
  const events = server.events.map(
    ({ type, object }) => `${type} ${object.metadata.name} ${versionOf(object)}`,
  );
  return { name, ...(count > 0 && { mark: active }), facts: abbreviate(events) };
}

function handlerStep({ delivery }: PipelineView): Step {
  const facts = abbreviate(delivery?.calls ?? []);
  return { name: t('scene::handler'), ...(delivery && { mark: active }), facts };
}

function queueStep({ pipeline, delivery }: PipelineView): Step {
  const duplicates = delivery?.duplicates ?? 0;
  const note = plural('{count} duplicate dropped', '{count} duplicates dropped', duplicates);
  const keys = pipeline.waiting.map((key) => span(key, 'accent'));
  return {
    name: t('scene::queue'),
    ...(delivery && { mark: active }),
    facts: duplicates > 0 ? [...keys, span(note, 'dim')] : keys,
  };
}

function workerStep({ pipeline, attempt }: PipelineView): Step {
  const name = t('scene::worker');
  if (!attempt)
    return { name, facts: pipeline.isFailing ? [span(t('syncs will fail'), 'warn')] : [] };
  const { key, version, failures } = attempt;
  const call = span(`sync(${key})`);
  if (failures > 0) {
    const text = plural('informer::failed once', 'failed {count} times in a row', failures);
    return { name, mark: failed, facts: [call, span(text, 'bad')] };
  }
  const text = version ? t('informer::read {version}', { version }) : t('found the Pod gone');
  return { name, mark: span('✓', 'good'), facts: [call, span(text, 'good')] };
}

function backoffStep({ pipeline, attempt }: PipelineView): Step {
  return {
    name: t('informer::back-off'),
    ...(attempt?.failures && { mark: active }),
    facts: [...pipeline.retries].map(([key, { delayMs }]) => span(`${key}: ${delayMs} ms`, 'warn')),
  };
}

function abbreviate(phrases: readonly string[]): Span[] {
  const shown = phrases.slice(0, maxPhrases).map((text) => span(text));
  if (shown.map(({ text }) => text).join('').length > maxPhraseColumns) shown.pop();
  const count = phrases.length - shown.length;
  return count > 0 ? [...shown, span(t('… {count} more', { count }), 'dim')] : shown;
}
