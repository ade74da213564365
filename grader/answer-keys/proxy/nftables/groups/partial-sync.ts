import { it } from 'vitest';
import { seed } from '#suite';
import { BrokenRule } from '../broken-rule.ts';
import { checkPartialSyncs } from '../check-sync.ts';
import { checkUntouched } from '../check-untouched.ts';
import {
  type App,
  cart,
  http,
  manyApps,
  metrics,
  pod,
  starting,
  toState,
  web,
} from '../objects.ts';
import { randomStates } from '../random-services.ts';
import { type History, updates } from '../updates.ts';

const bystanders = manyApps(4).map((app, i) => (i < 2 ? app : { ...app, pods: [] }));

/** Tests the table that `partialSync` leaves (rules 8 to 10). */
export function testCorrectUpdates(): void {
  for (const [title, history] of Object.entries(updates))
    it(title, () => checkPartialSyncs(history.map(toState)));

  it('follows a cluster through random changes (rules 8 to 10)', () => {
    checkPartialSyncs(randomStates(seed(), 20, 3));
  });
}

/** Tests what `partialSync` touches (rules 11 and 12). */
export function testSmallUpdates(): void {
  it("leaves other Services alone when one's endpoints change (rule 12)", () => {
    checkSmall([[cart], [{ ...cart, pods: [pod(8)] }]]);
  });

  it('does nothing if no port has changed (rule 11)', () => {
    checkNoChange([web, { ...cart, pods: [] }], [web, { ...cart, pods: [] }]);
    checkNoChange([cart], [{ ...cart, pods: [...cart.pods, pod(8, starting)] }]);
  });

  it('does nothing if only the order has changed (rule 11)', () => {
    checkNoChange([web, cart], [cart, web]);
    checkNoChange(
      [{ ...web, ports: [http, metrics], externalIPs: ['192.0.2.10', '192.0.2.11'] }],
      [
        {
          ...web,
          ports: [metrics, http],
          externalIPs: ['192.0.2.11', '192.0.2.10'],
          pods: web.pods.toReversed(),
        },
      ],
    );
  });

  it('leaves unchanged ports alone in every kind of update (rule 12)', () => {
    for (const history of Object.values(updates)) checkSmall(history);
  });
}

function checkSmall(history: History): void {
  checkPartialSyncs(
    history.map((apps) => toState([...apps, ...bystanders])),
    checkUntouched,
  );
}

function checkNoChange(before: readonly App[], after: readonly App[]): void {
  checkPartialSyncs([toState(before), toState(after)], ({ operations }) => {
    if (operations.length > 0)
      throw new BrokenRule(
        "Rule 11: Both states have the same ports, but your transaction isn't empty.",
      );
  });
}
