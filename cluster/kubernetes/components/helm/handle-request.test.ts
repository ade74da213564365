import { expect, it } from 'vitest';
import * as reference from '#reference/addons/helm-values';
import { handleHelmRequest } from './handle-request.ts';

const chart = { name: 'web', values: { a: 1, b: { c: 2 } }, subcharts: [] };
const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' } };

it('lets --set override values files, and files override the chart', () => {
  const request = { about: 'values', chart, files: [{ a: 2 }, { a: 3, d: 4 }] } as const;
  const settings = [
    { text: 'b.c=5', asText: false },
    { text: 'd=6', asText: true },
  ];
  expect(handleHelmRequest(reference, { ...request, settings })).toEqual({
    given: { a: 3, b: { c: 5 }, d: '6' },
    all: { a: 3, b: { c: 5 }, d: '6' },
  });
  expect(
    handleHelmRequest(reference, { ...request, settings: [{ text: 'x', asText: false }] }),
  ).toEqual({
    refused: '"x" cannot be read: x has no value',
  });
});

// Helm 4.2.3 gives the subchart the same values.
it.each([
  { does: "keeps a subchart's global", preset: { disk: { size: 1 } }, expected: { size: 2 } },
  { does: "deletes a subchart's global", preset: { disk: {} }, expected: {} },
])('a null $does if the parent has the defaults $preset', ({ preset, expected }) => {
  const db = { name: 'db', values: { global: { disk: { size: 3 } } }, subcharts: [] };
  const shop = { name: 'shop', values: { global: preset }, subcharts: [db] };
  const given = { global: { disk: { size: null } }, db: { global: { disk: { size: 2 } } } };
  const request = {
    about: 'values',
    chart: shop,
    files: [structuredClone(given)],
    settings: [],
  } as const;
  expect(handleHelmRequest(reference, request)).toEqual({
    given,
    all: { global: { disk: {} }, db: { global: { disk: expected } } },
  });
});

it('throws on an invalid upgrade plan', () => {
  const upgradeWith = (plan: unknown) => () =>
    handleHelmRequest(
      { ...reference, planUpgrade: () => plan as never },
      {
        about: 'upgrade',
        installed: [pod],
        wanted: [pod],
      },
    );
  expect(upgradeWith({})).toThrow("planUpgrade didn't return arrays");
  expect(upgradeWith({ created: [], changed: [], deleted: [pod] })).toThrow(
    'must create or update every',
  );
});
