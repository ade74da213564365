import { apiResources, type ResourceName, type Stored } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { type PrintOptions, printTable } from './print-table.ts';
import { toTable } from './to-table.ts';

const now = Date.UTC(2025, 0, 1, 12);

describe('kubectl get', () => {
  it('shows Pods with their status', () => {
    const running = {
      restartCount: 0,
      ready: true,
      state: { running: {} },
    };
    const crashed = {
      restartCount: 4,
      ready: false,
      state: { waiting: { reason: 'CrashLoopBackOff' } },
      lastState: { terminated: { exitCode: 1, finishedAt: '2025-01-01T11:57:00Z' } },
    };
    const pods = [
      pod('web-5d8f', '2025-01-01T11:58:55Z', 'Running', running),
      pod('worker', '2025-01-01T09:00:00Z', 'Running', crashed),
    ];
    expect(print('pods', pods)).toEqual([
      'NAME       READY   STATUS             RESTARTS     AGE',
      'web-5d8f   1/1     Running            0            65s',
      'worker     0/1     CrashLoopBackOff   4 (3m ago)   3h',
    ]);
  });

  it('shows extra Pod columns with -o wide', () => {
    const pending = pod('web', '2025-01-01T11:00:00Z', 'Pending');
    expect(print('pods', [pending], { wide: true })).toEqual([
      'NAME   READY   STATUS    RESTARTS   AGE   IP       NODE     NOMINATED NODE   READINESS GATES',
      'web    0/1     Pending   0          60m   <none>   <none>   <none>           <none>',
    ]);
  });

  it('shows namespaces, labels and label columns', () => {
    const labels = { 'example.com/tier': 'front', app: 'web' };
    const configMap = {
      ...stored('settings', { labels, namespace: 'shop' }),
      data: { a: '1', b: '2' },
    };
    const options = { namespaceColumn: true, showLabels: true, labelColumns: ['example.com/tier'] };
    expect(print('configmaps', [configMap, stored('no-labels')], options)).toEqual([
      'NAMESPACE   NAME        DATA   AGE   TIER    LABELS',
      'shop        settings    2      12h   front   app=web,example.com/tier=front',
      'default     no-labels   0      12h           <none>',
    ]);
  });

  it('omits headers with --no-headers, and prints nothing for an empty list', () => {
    expect(print('serviceaccounts', [stored('default')], { noHeaders: true })).toEqual([
      'default   0     12h',
    ]);
    expect(print('serviceaccounts', [])).toEqual([]);
  });

  it('truncates a cell to its first line and escapes control sequences', () => {
    const event = {
      ...stored('web.1'),
      type: 'Normal',
      reason: 'Pulled',
      message: 'one\x1b[2J\ntwo',
      involvedObject: { kind: 'Pod', name: 'web' },
      lastTimestamp: '2025-01-01T11:59:00Z',
    };
    expect(print('events', [event])).toEqual([
      'LAST SEEN   TYPE     REASON   OBJECT    MESSAGE',
      '60s         Normal   Pulled   pod/web   one^[[2J...',
    ]);
  });

  it('pads columns to at least six characters', () => {
    const custom = { group: 'example.com', resource: 'cups', kind: 'Cup', version: 'v1' };
    const resource = { ...custom, apiVersion: 'example.com/v1', namespaced: true };
    const printerColumns = [{ name: 'A', type: 'string', jsonPath: '.spec.a' }];
    const cup = { ...stored('b'), spec: { a: 'c' } };
    const table = toTable(resource, [cup], { now, includeObject: 'None', printerColumns });
    expect(printTable(table)).toBe('NAME   A\nb      c\n');
    expect(printTable(table, { noHeaders: true })).toBe('b     c\n');
  });
});

function print(resource: ResourceName, items: Stored[], options?: PrintOptions): string[] {
  const table = toTable(apiResources[resource], items, { now, includeObject: 'Metadata' });
  return printTable(table, options).split('\n').slice(0, -1);
}

function pod(name: string, creationTimestamp: string, phase: string, container?: object) {
  const containerStatuses = container ? [{ name: 'main', ...container }] : [];
  return {
    ...stored(name, { creationTimestamp }),
    spec: { containers: [{ name: 'main' }] },
    status: { phase, containerStatuses },
  };
}

function stored(name: string, metadata: object = {}): Stored {
  const defaults = { uid: name, resourceVersion: '1', creationTimestamp: '2025-01-01T00:00:00Z' };
  return { metadata: { namespace: 'default', ...defaults, name, ...metadata } };
}
