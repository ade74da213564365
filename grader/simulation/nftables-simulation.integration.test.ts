import { expect, it } from 'vitest';
import {
  expectInOrder,
  play,
  readReference,
  SimulationHarness,
} from './testing/simulation-harness.ts';

const harness = new SimulationHarness();
const id = 'proxy/nftables';

it("only iptables' paths and updates grow with the number of Services", async () => {
  const narration = await play(await harness.open(id), 1, /10,000 Services/, 'add');
  expect(narration.filter((each) => /^nftables checks 3 rules.* sent to/.test(each))).toHaveLength(
    2,
  );
  expectInOrder(
    narration,
    /iptables checks 1[23] rules.* sent to/,
    /iptables checks 10,00[23] rules.* sent to/,
    /With 10 Services, iptables needs 35 lines, and nftables needs 5\./,
    /With 10,000 Services, iptables needs 10,025 lines, and nftables needs 5\./,
  );
});

it('both modes reject connections to a Service without Pods, and leave others alone', async () => {
  expectInOrder(
    await play(await harness.open(id), 1, 'remove', 'remove', /connects/, 'target'),
    /^iptables .* rejected/,
    /^nftables .* rejected/,
    /^nftables checks 2 rules.* unchanged/,
    /^iptables checks 10,001 rules.* unchanged/,
  );
});

it("the nftables side runs the learner's file, even with 10,000 Services", async () => {
  const extraRule =
    "{ op: 'add rule', chain: 'services', rule: { match: { port: 1 }, action: { type: 'drop' } } }";
  const file = readReference(id).replace("...addLookup('services'", `${extraRule}, $&`);
  const narration = await play(await harness.open(id, { [id]: file }), 1, 'add', /10,000 Services/);
  expect(narration.at(-1)).toMatch(/^nftables checks 4 rules/);
});
