import { parseIptables } from 'course/kit';
import { expect, it } from 'vitest';
import { type Call, findUnexpectedOutcome } from './possible-outcomes.ts';

const rules = parseIptables(`*nat
:A - [0:0]
:B - [0:0]
-A PREROUTING -m recent --name A --rcheck --seconds 60 -j A
-A PREROUTING -m recent --name B --rcheck --seconds 60 -j B
-A PREROUTING -m statistic --mode random --probability 0.5 -j A
-A PREROUTING -j B
-A A -m recent --name A --set -p tcp -j DNAT --to-destination 10.244.0.1:8080
-A B -m recent --name B --set -p tcp -j DNAT --to-destination 10.244.0.2:8080
COMMIT
`);
const call: Call = { from: 'client', to: '10.96.0.1', port: 80, times: 2 };
const one = 'pod-1 saw 192.0.2.2';
const two = 'pod-2 saw 192.0.2.2';

it('accepts outcomes that the rules allow', () => {
  expect(findUnexpectedOutcome(rules, call, [one, one])).toBeUndefined();
  expect(findUnexpectedOutcome(rules, call, [two, two])).toBeUndefined();
});

it("reports an outcome that the rules don't allow", () => {
  expect(findUnexpectedOutcome(rules, call, ['refused'])).toBe(
    `connection 1: refused; the tracer allows ${one}, ${two}`,
  );
});

it('requires a remembered client to reach the same Pod again', () => {
  expect(findUnexpectedOutcome(rules, call, [two, one])).toBe(
    `connection 2: ${one}; the tracer allows ${two}`,
  );
});
