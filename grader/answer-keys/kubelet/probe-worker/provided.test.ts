import { describe, expect, it } from 'vitest';
import {
  findStatus,
  type Outcome,
  resultOf,
  withDefaults,
} from '../../../../exercises/kubelet/probe-worker/stub.ts';
import { podWith } from './pods.ts';

describe('functions provided by the stub', () => {
  it('withDefaults defaults missing or zero fields and keeps the rest', () => {
    const defaults = {
      periodSeconds: 10,
      timeoutSeconds: 1,
      initialDelaySeconds: 0,
      successThreshold: 1,
      failureThreshold: 3,
    };
    const httpGet = { port: 80 };
    expect(withDefaults({ httpGet })).toEqual({ httpGet, ...defaults });
    expect(withDefaults({ periodSeconds: 0, failureThreshold: 0 })).toEqual(defaults);
    const full = {
      periodSeconds: 2,
      timeoutSeconds: 5,
      successThreshold: 4,
      failureThreshold: 1,
      initialDelaySeconds: 30,
      terminationGracePeriodSeconds: 0,
    };
    expect(withDefaults(full)).toEqual(full);
  });

  it('resultOf recognizes success for HTTP, exec, gRPC and TCP probes', () => {
    const filterSuccesses = (outcomes: Outcome[]) =>
      outcomes.filter((outcome) => resultOf(outcome) === 'success');
    const http = [101, 199, 200, 204, 301, 399, 400, 404, 500].map((httpStatus) => ({
      httpStatus,
    }));
    expect(filterSuccesses(http)).toEqual(http.slice(2, 6));
    expect(filterSuccesses([0, 1, 2, 137].map((exitCode) => ({ exitCode })))).toEqual([
      { exitCode: 0 },
    ]);
    const grpc = (['SERVING', 'NOT_SERVING', 'UNKNOWN', 'SERVICE_UNKNOWN'] as const).map(
      (health) => ({ health }),
    );
    expect(filterSuccesses(grpc)).toEqual([{ health: 'SERVING' }]);
    expect(
      filterSuccesses([{ connected: true }, { connected: false }, { timedOut: true }]),
    ).toEqual([{ connected: true }]);
  });

  it('findStatus searches the containers first, then the init containers', () => {
    const [status] = podWith().status!.containerStatuses!;
    const [withoutId] = podWith({ id: '' }).status!.containerStatuses!;
    expect(findStatus({}, 'app')).toBeUndefined();
    expect(findStatus({ status: { containerStatuses: [status!] } }, 'other')).toBeUndefined();
    expect(findStatus({ status: { containerStatuses: [status!] } }, 'app')).toBe(status);
    const both = { containerStatuses: [withoutId!], initContainerStatuses: [status!] };
    expect(findStatus({ status: both }, 'app')).toBe(status);
  });
});
