import { it } from 'vitest';
import { selectVictims } from '#exercise/scheduler/preemption';
import { budget, fitsWithin, labeledPod, nodeInfo, startedPod } from '../objects.ts';
import { expectVictims, shop, victims } from './expect-victims.ts';

/** Tests how disruption budgets affect the victims, and how violations are counted. */
export function testProtectedVictims(): void {
  it('reprieves protected Pods before more important ones (rule 9)', () => {
    const info = nodeInfo('n1', labeledPod('web', 50), labeledPod('db', 10));
    const result = selectVictims(shop, info, [budget('db', 0)], fitsWithin(1));
    expectVictims(
      result,
      victims('web'),
      'Only one of web (priority 50) and db (10) can stay, and db is protected',
    );
  });

  it("reprieves a protected Pod only once, so that it isn't counted twice (rule 9)", () => {
    const info = nodeInfo('n1', labeledPod('db', 90), labeledPod('web', 50), labeledPod('job', 20));
    const result = selectVictims(shop, info, [budget('db', 0)], fitsWithin(2));
    expectVictims(
      result,
      victims('job'),
      'Two of db (priority 90), web (50) and job (20) can stay, and db is protected',
    );
  });

  it('uses up the budget on the most important Pods (rule 9)', () => {
    const info = nodeInfo(
      'n1',
      labeledPod('web1', 10),
      labeledPod('web2', 50),
      labeledPod('db', 20),
    );
    const result = selectVictims(shop, info, [budget('web', 1)], fitsWithin(1));
    expectVictims(
      result,
      victims('web2', 'db'),
      'Only one Pod can stay. web2 (priority 50) uses up the one allowed disruption, so web1 (10) is protected. db (20) has no budget',
    );
  });

  it('sorts the victims and counts the protected ones (rule 10)', () => {
    const info = nodeInfo('n1', labeledPod('db', 10), labeledPod('web', 50), labeledPod('job', 20));
    const result = selectVictims(shop, info, [budget('db', 0), budget('job', 0)], fitsWithin(0));
    expectVictims(
      result,
      { ...victims('web', 'job', 'db'), violations: 2 },
      'None of db (priority 10), web (50) and job (20) can stay. db and job are protected',
    );
  });

  it('returns no victims if every Pod can stay (rule 10)', () => {
    const info = nodeInfo('n1', labeledPod('web', 50), labeledPod('db', 10));
    expectVictims(
      selectVictims(shop, info, [budget('db', 0)], fitsWithin(2)),
      victims(),
      'The Pod shop fits even if both web and the protected Pod db stay',
    );
  });

  it('reprieves the most important of the protected Pods first (rule 9)', () => {
    const info = nodeInfo('n1', labeledPod('web1', 10), labeledPod('web2', 50));
    const result = selectVictims(shop, info, [budget('web', 0)], fitsWithin(1));
    expectVictims(
      result,
      { ...victims('web1'), violations: 1 },
      'Only one of web1 (priority 10) and web2 (50) can stay, and both are protected',
    );
  });

  it("doesn't count a Pod against a budget if it can't be a victim (rule 9)", () => {
    const info = nodeInfo('n1', labeledPod('web1', 500), labeledPod('web2', 50));
    const result = selectVictims(shop, info, [budget('web', 1)], fitsWithin(1));
    expectVictims(
      result,
      victims('web2'),
      "The budget allows one disruption. web1 (priority 500) can't be a victim, so it doesn't use that up, and web2 isn't protected",
    );
  });

  it('counts a violation even if the Pod that used up the budget is reprieved (rule 10)', () => {
    const info = nodeInfo('n1', labeledPod('web1', 50), labeledPod('web2', 10));
    const result = selectVictims(shop, info, [budget('web', 1)], fitsWithin(1, { web2: 2 }));
    expectVictims(
      result,
      {
        ...victims('web2'),
        violations: 1,
      },
      'The Pod web1 uses up the one allowed disruption, and stays. web2 is protected, but too large to stay',
    );
  });

  it('lists the longer-running victim first if priorities are equal (rule 10)', () => {
    const old = startedPod('old', 10, 5);
    const web = { ...startedPod('web', 10, 30), metadata: labeledPod('web').metadata! };
    const result = selectVictims(shop, nodeInfo('n1', web, old), [budget('web', 0)], fitsWithin(0));
    expectVictims(
      result,
      { ...victims('old', 'web'), violations: 1 },
      'Both Pods have priority 10, and neither can stay. `old` started at 10:05, and `web`, which is protected, at 10:30',
    );
  });
}
