import { describe, expect, it } from 'vitest';
import { decide, type End } from './reference.ts';
import { addressOf, nameLabel, type TruthTable, tables } from './upstream-cases.ts';

const keys = [...'xyz'].flatMap((namespace) => [...'abc'].map((name) => `${namespace}/${name}`));
// Upstream doesn't check a Pod's connection to itself.
const pairs = keys.flatMap((from) =>
  keys.filter((to) => to !== from).map((to) => [from, to] as const),
);

describe('the reference solution matches the upstream Kubernetes truth tables', () => {
  for (const table of tables)
    it(table.description, () => {
      const { policies, port = 80, protocol = 'TCP', closed, open = [] } = table;
      const denied = pairs.filter(([from, to]) => {
        const connection = {
          from: createEnd(from, table),
          to: createEnd(to, table),
          port,
          protocol,
        };
        return !decide(policies, connection).allowed;
      });
      expect(denied).toEqual(
        pairs.filter((pair) => matchesAny(closed, pair) && !matchesAny(open, pair)),
      );
    });
});

function matchesAny(patterns: readonly string[], pair: readonly string[]): boolean {
  return patterns.some((pattern) =>
    pattern.split(' > ').every((side, i) => side === '*' || pair[i]!.startsWith(side)),
  );
}

function createEnd(key: string, { labels = {} }: TruthTable): End {
  const [namespace, name] = key.split('/') as [string, string];
  const containers = [80, 81].map((containerPort) => ({
    name: `port-${containerPort}`,
    ports: [{ name: `serve-${containerPort}-tcp`, containerPort, protocol: 'TCP' }],
  }));
  const metadata = { name, namespace, labels: { pod: name, ...labels[key] } };
  const namespaceLabels = { [nameLabel]: namespace, ...labels[namespace] };
  return { ip: addressOf(key), pod: { metadata, spec: { containers } }, namespaceLabels };
}
