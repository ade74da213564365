import { expect, it } from 'vitest';
import { Registry } from './registry.ts';

it('renders cumulative buckets and escapes label values', () => {
  const registry = new Registry();
  registry.counter('unused_total', 'Never.', ['name']);
  const waits = registry.histogram('wait_seconds', 'Waits.', ['name'], [1e-6, 1, 2]);
  for (const seconds of [1, 1.5, 7]) waits.observe({ name: 'a"\\\n' }, seconds);
  expect(registry.text()).toBe(String.raw`# HELP wait_seconds Waits.
# TYPE wait_seconds histogram
wait_seconds_bucket{name="a\"\\\n",le="1e-06"} 0
wait_seconds_bucket{name="a\"\\\n",le="1"} 1
wait_seconds_bucket{name="a\"\\\n",le="2"} 2
wait_seconds_bucket{name="a\"\\\n",le="+Inf"} 3
wait_seconds_sum{name="a\"\\\n"} 9.5
wait_seconds_count{name="a\"\\\n"} 3
`);
});

it('merges series beyond the limit into one', () => {
  const registry = new Registry();
  const calls = registry.counter('calls_total', 'Calls.', ['name']);
  for (let name = 0; name < 1500; name++) calls.add({ name: String(name) });
  expect(registry.text().match(/^calls_total/gm)).toHaveLength(1001);
  expect(registry.text()).toContain('calls_total{name="other"} 500\n');
});
