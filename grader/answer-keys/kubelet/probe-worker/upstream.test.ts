import { describe, expect, it } from 'vitest';
import { containerWith, later, podWith, running, waiting } from './pods.ts';
import { ProbeWorker, resultOf, withProbeResults } from './reference.ts';
import * as cases from './upstream-cases.ts';

describe('the reference solution passes the upstream Kubernetes test cases', () => {
  for (const { origin, type, probe, podOptions, keepGoing, result } of cases.roundCases)
    it(`${formatTitle(origin)}, ${type}`, () => {
      const worker = new ProbeWorker(type, containerWith(type, probe));
      expect(worker.tick(podOptions ? podWith(podOptions) : {}, later, () => 'success')).toBe(
        keepGoing,
      );
      expect(worker.result).toBe(result);
    });

  for (const { origin, type, probe, rounds } of cases.sequenceCases)
    it(formatTitle(origin), () => {
      const worker = new ProbeWorker(type, containerWith(type, probe));
      for (const [answer, result, id = 'a'] of rounds) {
        const keepGoing = worker.tick(podWith({ id, started: type !== 'startup' }), later, () => {
          if (answer === 'crash') throw new Error('the probe crashed');
          return answer;
        });
        expect([keepGoing, worker.result]).toEqual([true, result]);
      }
    });

  for (const { origin, probes, isRunning, results, started, ready } of cases.statusCases)
    it(formatTitle(origin), () => {
      const container = {
        name: 'app',
        ...Object.fromEntries(probes.map((p) => [`${p}Probe`, {}])),
      };
      const [status] = podWith({ state: isRunning ? running : waiting }).status!.containerStatuses!;
      expect(withProbeResults(container, status!, (type) => results[type])).toMatchObject({
        started,
        ready,
      });
    });

  for (const { origin, status, answer } of cases.httpCases)
    it(formatTitle(origin), () => {
      expect(resultOf({ httpStatus: status })).toBe(answer);
    });
});

function formatTitle([file, test, description]: cases.Origin): string {
  return `${file.split('/').at(-1)} ${test}: ${description}`;
}
