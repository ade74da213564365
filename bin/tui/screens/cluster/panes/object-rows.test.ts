import { expect, it } from 'vitest';
import { plainText } from '../../../../../text/line.ts';
import type { ClusterView } from '../../../ports.ts';
import { objectRows } from './object-rows.ts';

const pod = { resource: 'pods', state: '1/1  Running', isWell: true, ageMs: 0 };
const view = {
  at: 0,
  objects: [
    { ...pod, namespace: 'default', name: 'web-44b1617ce6-9brwn' },
    { ...pod, namespace: 'default', name: 'web-44b1617ce6-9brzz' },
    { ...pod, namespace: 'bakery', name: 'oven' },
  ],
} as unknown as ClusterView;

it("keeps a Deployment's Pods distinguishable in a narrow terminal", () => {
  const rows = objectRows(view, { resource: 'pods', namespace: null });
  const lines = rows.map(({ draw }) => plainText(draw(76)));
  expect(lines[0]).toContain('web-44b1617ce6-9brwn ');
  expect(lines[1]).toContain('web-44b1617ce6-9brzz ');
});

it('shows namespaces only when there is more than one', () => {
  const render = (objects: ClusterView['objects']) =>
    objectRows({ ...view, objects }, { resource: 'pods', namespace: null }).map(({ draw }) =>
      plainText(draw(76)),
    );
  expect(render(view.objects)[2]).toMatch(/^bakery\/oven /);
  expect(render(view.objects.slice(2))[0]).toMatch(/^oven /);
});
